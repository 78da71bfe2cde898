package io.osmia.plugins.internal.controllers;

import io.grpc.ManagedChannel;
import io.osmia.client.OsmiaClient;
import io.osmia.plugins.internal.jar.JarReader;
import io.osmia.roles.ApiUser;
import io.osmia.transport.Endpoints;
import io.osmia.wire.ClientRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Offers an {@link OsmiaClient} as a service on managers. Each bundle gets one of its own, with the name of its plugin. */
@Component(service = {}, immediate = true)
public final class PluginClients implements ServiceFactory<Object> {

    private final Endpoints endpoints;
    private final Map<Bundle, ManagedChannel> channels = new ConcurrentHashMap<>();
    private final ServiceRegistration<?> registration;

    @Activate
    public PluginClients(BundleContext context, @Reference Endpoints endpoints) {
        this.endpoints = endpoints;
        registration = context.registerService(OsmiaClient.class.getName(), this, null);
    }

    static ManagedChannel open(Endpoints endpoints, String name, List<String> teams) {
        ClientRole role = teams.isEmpty() ? ClientRole.OPERATOR : ClientRole.DEPLOYER;
        return endpoints.openAs(new ApiUser.Named(name, role, "plugin", "", teams));
    }

    @Override
    public Object getService(Bundle bundle, ServiceRegistration<Object> service) {
        return OsmiaClient
                .over(channels.computeIfAbsent(bundle, user -> open(endpoints, JarReader.name(user), List.of())));
    }

    @Override
    public void ungetService(Bundle bundle, ServiceRegistration<Object> service, Object client) {
        Optional.ofNullable(channels.remove(bundle)).ifPresent(ManagedChannel::shutdownNow);
    }

    @Deactivate
    void close() {
        registration.unregister();
    }
}
