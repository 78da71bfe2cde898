package io.osmia.orchestrator;

import io.osmia.availability.StopGate;
import io.osmia.availability.TaskConditions;
import io.osmia.model.Rebalance;
import io.osmia.model.StopCause;
import io.osmia.settings.ConditionRules;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Explains why the updates and drains of one service wait at the gate for planned stops (rule 3.19). */
public record ServiceStops(View view, String serviceId) {
    /** The cause for which the service's present update stops tasks. */
    public StopCause causeOfUpdate() {
        if (!(view.get(Table.SERVICES, serviceId) instanceof Service service)) {
            return StopCause.UPDATE;
        }
        if (Rebalance.isUnderWay(service)) {
            return StopCause.REBALANCE;
        }
        return service.getUpdateStatus().getState() == UpdateStatus.UpdateState.ROLLBACK_STARTED ? StopCause.ROLLBACK
                : StopCause.UPDATE;
    }

    public boolean isLimited() {
        return view.get(Table.SERVICES, serviceId) instanceof Service service
                && StopGate.limits(service.getSpec());
    }

    /** Why the task stays on its node, if that is drained. */
    public Optional<String> drainVeto(Task task) {
        return view.get(Table.NODES, task.getNodeId()) instanceof Node node
                && TaskStates.drained(node)
                        ? StopGate.veto(view, StopCause.DRAIN, List.of(task))
                        : Optional.empty();
    }

    /** Why the update stops no further task. Empty while it waits for a new task: that wait counts toward its deadline. */
    public Optional<String> updateVeto(Predicate<Task> isUpToDate) {
        if (!isLimited() || !isRolling()) {
            return Optional.empty();
        }
        List<Task> present = view.find(Table.TASKS, By.service(serviceId)).stream()
                .filter(task -> TaskStates.runnable(task) && !TaskStates.unreachable(view, task)
                        && !DataScheduling.isStopped(view, task))
                .toList();
        if (present.stream()
                .anyMatch(
                        task -> isUpToDate.test(task) && !ConditionRules.reported(task).isUp() && !isPrepared(task))) {
            return Optional.empty();
        }
        // A task without a current status may pass the gate itself, while it holds up all others.
        return present.stream().filter(task -> !isUpToDate.test(task) && ConditionRules.reported(task).isUp())
                .max(Comparator.comparing(task -> TaskConditions.of(view, task) == TaskCondition.READY))
                .flatMap(task -> StopGate.veto(view, causeOfUpdate(), List.of(task)));
    }

    private boolean isRolling() {
        return view.get(Table.SERVICES, serviceId) instanceof Service service && !Revision.isPaused(service)
                && !Staging.hasTwoSets(RecordKind.STAGED_UPDATE.get(view, serviceId));
    }

    private boolean isPrepared(Task task) {
        return TaskStates.isBesidePredecessor(view, task) && TaskStates.canTakeOver(task);
    }
}
