package io.osmia.control.calls;

import io.osmia.availability.StopAllowances;
import io.osmia.availability.StopGate;
import io.osmia.availability.TaskConditions;
import io.osmia.control.Refusal;
import io.osmia.model.StopCause;
import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.Staging;
import io.osmia.orchestrator.queries.ServiceView;
import io.osmia.scheduler.PlacementRules;
import io.osmia.settings.MinRunning;
import io.osmia.settings.StagingLabels;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.osmia.AllowDrainRequest;
import io.osmia.wire.osmia.AllowStopsResponse;
import io.osmia.wire.osmia.AllowUpdateRequest;
import io.osmia.wire.osmia.ListDrainVetoesRequest;
import io.osmia.wire.osmia.ListDrainVetoesResponse;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Calls about the gate for planned stops (rule 3.19). */
public record StopCalls(StoreAccess store, PlacementRules placement) {

    public AllowStopsResponse allowUpdate(AllowUpdateRequest request) {
        return store.write(tx -> {
            ServiceView service =
                    new ServiceView(tx, StoreAccess.existing(tx, Table.SERVICES, request.getServiceId()), placement);
            return allow(tx, service.counted().stream().filter(task -> !service.isUpToDate(task)).toList(), false);
        });
    }

    public AllowStopsResponse allowDrain(AllowDrainRequest request) {
        return store.write(tx -> {
            Node node = StoreAccess.existing(tx, Table.NODES, request.getNodeId());
            if (node.getSpec().getAvailability() != NodeSpec.Availability.DRAIN) {
                throw Refusal.precondition("node " + node.getId() + " is not drained; first run 'osmia node update"
                        + " --availability drain' for it").exception();
            }
            return allow(tx, tx.find(Table.TASKS, By.node(node.getId())), true);
        });
    }

    /** @param isDrain without the labels, a drain still waits for successors that fail (rule 3.14.3) */
    private static AllowStopsResponse allow(Tx tx, List<Task> tasks, boolean isDrain) {
        SortedMap<String, List<String>> byService = new TreeMap<>();
        for (Task task : tasks) {
            if (TaskFacts.isAlive(task) && tx.get(Table.SERVICES, task.getServiceId()) instanceof Service service
                    && (StopGate.limits(service.getSpec())
                            || MinRunning.of(service.getSpec()).isPresent()
                            || (isDrain && service.getSpec().hasReplicated()))) {
                byService.computeIfAbsent(service.getId(), _ -> new ArrayList<>()).add(task.getId());
            }
        }
        byService.forEach((serviceId, ids) -> StopAllowances.allow(tx, serviceId, ids));
        return AllowStopsResponse.newBuilder().addAllTaskIds(byService.values().stream().flatMap(List::stream).toList())
                .build();
    }

    public ListDrainVetoesResponse drainVetoes(ListDrainVetoesRequest request) {
        View view = store.view();
        Node node = StoreAccess.existing(view, Table.NODES, request.getNodeId());
        ListDrainVetoesResponse.Builder response = ListDrainVetoesResponse.newBuilder();
        for (Task task : view.find(Table.TASKS, By.node(node.getId()))) {
            StopGate.veto(view, StopCause.DRAIN, List.of(task))
                    .ifPresent(veto -> response.putVetoes(task.getId(), veto));
        }
        return response.build();
    }

    /**
     * The warning for an update that stops tasks while a replica is missing.
     *
     * @param before the state before the update
     */
    static Optional<String> warning(View before, Service former, ServiceSpec spec) {
        boolean startsFirst =
                spec.getUpdate().getOrder() == UpdateConfig.UpdateOrder.START_FIRST || StagingLabels.isBlueGreen(spec);
        if (!StopGate.limits(spec) || !Staging.differ(former.getSpec(), spec)
                || (startsFirst && !DataScheduling.writers(before, spec).stopsFirst())) {
            return Optional.empty();
        }
        List<Task> first = before.find(Table.TASKS, By.service(former.getId())).stream()
                .filter(task -> TaskConditions.of(before, task).isUp())
                .limit(1).toList();
        return StopGate.veto(before, StopCause.UPDATE, first)
                .map(veto -> veto + "; ready tasks wait for their update until the others are back, or until"
                        + " 'osmia service update --allow-unavailable " + spec.getAnnotations().getName() + "'");
    }
}
