package io.osmia.control.internal;

import io.grpc.BindableService;
import io.osmia.control.Refusal;
import io.osmia.control.UnaryService;
import io.osmia.roles.ManagerRole;
import io.osmia.scheduler.Objection;
import io.osmia.scheduler.ShadowDecisions;
import io.osmia.scheduler.TaskObjections;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.ListObjectionsRequest;
import io.osmia.wire.osmia.ListObjectionsResponse;
import io.osmia.wire.osmia.PlacementsGrpc;
import io.osmia.wire.swarmkit.Task;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.Placements}, on every manager: answered from its own copy of the state. */
@Component(service = BindableService.class)
public final class PlacementReasons extends UnaryService {

    private final TaskObjections objections;
    private final Store store;

    /** @param manager restricts the component to managers */
    @Activate
    public PlacementReasons(
            @Reference ManagerRole manager,
            @Reference TaskObjections objections,
            @Reference Store store,
            @Reference ShadowDecisions shadows) {
        super(PlacementsGrpc.getServiceDescriptor());
        this.objections = objections;
        this.store = store;
        serve(PlacementsGrpc.getListShadowDecisionsMethod(), wanted -> shadows.list(wanted.getServiceId()));
        serve(PlacementsGrpc.getListObjectionsMethod(), this::objections);
    }

    private ListObjectionsResponse objections(ListObjectionsRequest request) {
        View view = store.view();
        Task task = view.get(Table.TASKS, request.getTaskId());
        if (task == null) {
            throw Refusal.notFound(Table.TASKS.kind(), request.getTaskId()).exception();
        }
        ListObjectionsResponse.Builder answer = ListObjectionsResponse.newBuilder();
        objections.byNode(view, task).forEach((node, found) -> answer.addNodesBuilder()
                .setNodeId(node)
                .addAllReasons(found.stream().map(Objection::text).toList()));
        return answer.build();
    }
}
