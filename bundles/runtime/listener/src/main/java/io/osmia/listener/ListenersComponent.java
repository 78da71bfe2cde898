package io.osmia.listener;

import io.osmia.listener.services.Services;
import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.roles.ManagerRole;
import io.osmia.roles.StartFailure;
import io.osmia.settings.node.NodeSettings;
import io.osmia.transport.Endpoints;
import java.io.IOException;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the listeners while this node is a manager. {@link Endpoints} is registered by hand, because it must not exist
 * before both addresses are bound. If binding fails, {@link StartFailure} is registered instead.
 */
@Component(service = {}, immediate = true)
public final class ListenersComponent {

    private static final Logger LOG = LoggerFactory.getLogger(ListenersComponent.class);

    private final Listeners listeners;
    private final ServiceRegistration<?> outcome;

    /**
     * @param role makes the component start on managers only
     */
    @Activate
    public ListenersComponent(
            BundleContext bundle,
            @Reference NodeSettings settings,
            @Reference Credentials credentials,
            @Reference ManagerRole role,
            @Reference Services services,
            @Reference Clock clock) {
        listeners = new Listeners(settings, credentials, services, clock);
        outcome = start(bundle);
    }

    private ServiceRegistration<?> start(BundleContext bundle) {
        try {
            return bundle.registerService(Endpoints.class, listeners.start(), null);
        } catch (IOException e) {
            String message = String.valueOf(e.getMessage());
            LOG.error("{}", message);
            return bundle.registerService(StartFailure.class, () -> message, null);
        }
    }

    @Deactivate
    void stop() {
        try {
            outcome.unregister();
        } finally {
            listeners.stop();
        }
    }
}
