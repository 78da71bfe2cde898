package io.osmia.control.internal;

import io.grpc.BindableService;
import io.osmia.control.Refusal;
import io.osmia.control.UnaryService;
import io.osmia.control.calls.StoreAccess;
import io.osmia.orchestrator.queries.SlotReasons;
import io.osmia.roles.Clock;
import io.osmia.roles.ManagerRole;
import io.osmia.scheduler.DryRunPlacement;
import io.osmia.scheduler.Objection;
import io.osmia.scheduler.PlacementRules;
import io.osmia.scheduler.ShadowDecisions;
import io.osmia.scheduler.TaskObjections;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.teams.TeamScope;
import io.osmia.wire.osmia.ListObjectionsRequest;
import io.osmia.wire.osmia.ListObjectionsResponse;
import io.osmia.wire.osmia.ListShadowDecisionsResponse;
import io.osmia.wire.osmia.PlacementsGrpc;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.Placements}, on every manager: answered from its own copy of the state. */
@Component(service = BindableService.class)
public final class PlacementReasons extends UnaryService {

    private final TaskObjections objections;
    private final DryRunPlacement placement;
    private final StoreAccess store;
    private final PlacementRules rules;
    private final Clock clock;

    /** @param manager restricts the component to managers */
    @Activate
    public PlacementReasons(
            @Reference ManagerRole manager,
            @Reference TaskObjections objections,
            @Reference DryRunPlacement placement,
            @Reference Store store,
            @Reference PlacementRules rules,
            @Reference Clock clock,
            @Reference ShadowDecisions shadows) {
        super(PlacementsGrpc.getServiceDescriptor());
        this.objections = objections;
        this.placement = placement;
        this.rules = rules;
        this.clock = clock;
        this.store = StoreAccess.reading(store);
        serve(PlacementsGrpc.getListShadowDecisionsMethod(), wanted -> own(shadows.list(wanted.getServiceId())));
        serve(PlacementsGrpc.getListObjectionsMethod(), this::objections);
    }

    private ListShadowDecisionsResponse own(ListShadowDecisionsResponse all) {
        TeamScope scope = store.scope();
        View view = store.view();
        return ListShadowDecisionsResponse.newBuilder()
                .addAllTotals(all.getTotalsList().stream()
                        .filter(one -> scope.owns(view, Table.SERVICES, one.getServiceId())).toList())
                .addAllDifferences(all.getDifferencesList().stream()
                        .filter(one -> scope.owns(view, Table.SERVICES, one.getServiceId())).toList())
                .build();
    }

    private ListObjectionsResponse objections(ListObjectionsRequest request) {
        View view = store.store().view();
        Task task = store.scope().view(view).get(Table.TASKS, request.getTaskId());
        if (task == null) {
            throw Refusal.notFound(Table.TASKS.kind(), request.getTaskId()).exception();
        }
        ListObjectionsResponse.Builder answer = ListObjectionsResponse.newBuilder();
        Map<String, List<Objection>> byNode = objections.byNode(view, task);
        byNode.forEach((node, found) -> answer.addNodesBuilder()
                .setNodeId(node)
                .addAllReasons(found.stream().map(Objection::text).toList()));
        if (request.getRanks()) {
            placement.ranks(view, task, node -> byNode.getOrDefault(node, List.of()).isEmpty())
                    .ifPresent(answer::setRanks);
        }
        new SlotReasons(view, rules, clock.now()).of(task).ifPresent(answer::setSlotReason);
        return answer.build();
    }
}
