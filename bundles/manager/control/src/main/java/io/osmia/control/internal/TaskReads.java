package io.osmia.control.internal;

import io.grpc.BindableService;
import io.osmia.control.UnaryService;
import io.osmia.control.calls.StoreAccess;
import io.osmia.control.calls.TaskCalls;
import io.osmia.roles.ManagerRole;
import io.osmia.scheduler.PlacementRules;
import io.osmia.store.Store;
import io.osmia.wire.osmia.TasksGrpc;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.Tasks} on every manager, from its own copy of the state. */
@Component(service = BindableService.class)
public final class TaskReads extends UnaryService {
    /** @param manager restricts the component to managers */
    @Activate
    public TaskReads(@Reference ManagerRole manager, @Reference PlacementRules placement, @Reference Store store) {
        super(TasksGrpc.getServiceDescriptor());
        TaskCalls tasks = new TaskCalls(StoreAccess.reading(store), placement);
        serve(TasksGrpc.getListTaskConditionsMethod(), tasks::listConditions);
    }
}
