package io.osmia.plans.internal;

import static io.osmia.store.RecordKind.STAGED_UPDATE;
import com.google.protobuf.Timestamp;
import io.osmia.control.Refusal;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.Rebalance;
import io.osmia.orchestrator.Revision;
import io.osmia.scheduler.DryRunPlacement;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.RebalanceRequest;
import io.osmia.wire.osmia.RebalanceResponse;
import io.osmia.wire.osmia.StagedUpdate.Phase;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Begins rebalances (rule 3.17). */
public record RebalanceCalls(StoreAccess access, DryRunPlacement placement) {

    /** @throws io.osmia.control.RefusedException for a named service that cannot be rebalanced */
    public RebalanceResponse rebalance(RebalanceRequest request) {
        View view = access.store().view();
        List<Service> services = services(view, request);
        // Also a value above 2^63 is no limit.
        long left = request.getMaxMoves() <= 0 ? Long.MAX_VALUE : request.getMaxMoves();
        RebalanceResponse.Builder response = RebalanceResponse.newBuilder();
        try (MoveChoice choice = new MoveChoice(view, access.clock().now(), placement)) {
            for (int i = 0; i < services.size() && left > 0; i++) {
                Service service = services.get(i);
                List<String> ids = choice.of(service).stream().limit(left).map(Task::getId).toList();
                if (!ids.isEmpty()) {
                    begin(service, ids);
                    left -= ids.size();
                    response.addServicesBuilder().setServiceId(service.getId()).setServiceName(name(service))
                            .addAllTaskIds(ids);
                }
            }
        }
        return response.build();
    }

    private static List<Service> services(View view, RebalanceRequest request) {
        if (request.getServiceIdsCount() == 0) {
            return view.find(Table.SERVICES, By.ALL).stream()
                    .filter(service -> objection(view, service).isEmpty())
                    .sorted(Comparator.comparing(RebalanceCalls::name))
                    .toList();
        }
        return request.getServiceIdsList().stream().distinct().map(id -> ready(view, id)).toList();
    }

    private static Service ready(View view, String id) {
        if (!(view.get(Table.SERVICES, id) instanceof Service service)) {
            throw Refusal.notFound(Table.SERVICES.kind(), id).exception();
        }
        Refusal.raise(
                objection(view, service).map(text -> Refusal.precondition("service " + name(service) + " " + text)));
        return service;
    }

    private static Optional<String> objection(View view, Service service) {
        if (!service.getSpec().hasReplicated()) {
            return Optional.of("is global or a job; only the tasks of a replicated service can be rebalanced");
        }
        if (STAGED_UPDATE.get(view, service.getId()).getPhase() != Phase.NONE) {
            return Optional.of("has old and new tasks; rebalance it when its canary or blue-green update has ended");
        }
        return switch (service.getUpdateStatus().getState()) {
            case UPDATING, ROLLBACK_STARTED -> Optional.of("is being updated; rebalance it when that has ended");
            case PAUSED, ROLLBACK_PAUSED -> Optional.of("has a paused update; resume it or roll it back first");
            default -> Optional.empty();
        };
    }

    /** The marks may need several transactions. They have no effect until the last write, which sets the status. */
    private void begin(Service service, List<String> taskIds) {
        Timestamp start = Times.of(access.clock().now());
        access.store().batch(access.term(), taskIds.stream().<Consumer<Tx>>map(id -> tx -> {
            if (tx.get(Table.TASKS, id) instanceof Task task) {
                tx.update(Table.TASKS, Rebalance.marked(task, start));
            }
        }).toList());
        access.store().update(access.term(), tx -> {
            Service stored = ready(tx, service.getId());
            if (!Revision.sameTasks(stored.getSpec(), service.getSpec())) {
                throw Refusal.precondition("service " + name(service) + " has changed meanwhile; try again")
                        .exception();
            }
            return tx.update(Table.SERVICES, Rebalance.begun(stored, start));
        });
    }

    private static String name(Service service) {
        return service.getSpec().getAnnotations().getName();
    }
}
