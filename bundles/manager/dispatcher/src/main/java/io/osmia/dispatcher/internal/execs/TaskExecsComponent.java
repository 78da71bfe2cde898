package io.osmia.dispatcher.internal.execs;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code osmia.v1.TaskExecs} on the leader. */
@Component(service = BindableService.class)
public final class TaskExecsComponent implements BindableService {

    private final TaskExecsService service;

    @Activate
    public TaskExecsComponent(@Reference Leadership leadership, @Reference Store store, @Reference Ids ids) {
        service = new TaskExecsService(store::view, ids::next);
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
