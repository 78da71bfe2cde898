package io.osmia.containers.internal;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code osmia.v1.Engines} on the leader. */
@Component(service = BindableService.class)
public final class EnginesComponent implements BindableService {

    private final EnginesService service;

    @Activate
    public EnginesComponent(@Reference Leadership leadership, @Reference Store store, @Reference Ids ids) {
        service = new EnginesService(store::view, ids::next);
    }

    @Override
    public ServerServiceDefinition bindService() {
        return service.bindService();
    }

    @Deactivate
    public void stop() {
        service.close();
    }
}
