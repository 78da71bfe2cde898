package io.osmia.orchestrator.internal.update;

import io.osmia.model.Rebalance;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.start.LostNodes;
import io.osmia.orchestrator.internal.start.StartOrder;
import io.osmia.orchestrator.internal.task.Slot;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Service;
import java.time.Instant;
import java.util.Optional;

/** The conditions outside of an update that hold it up. */
public record UpdateHolds(StartOrder order, LostNodes lost, Drains drains, PlannedStops stops) {

    /** Whether updates skip the slot for now: its node is paused, or its task is kept on a lost node or is being moved. */
    boolean skips(View view, Service service, Slot slot, Instant now) {
        return SlotTasks.onPausedNode(view, slot.key())
                || slot.tasks().stream()
                        .anyMatch(task -> (TaskStates.runnable(task) && lost.keeps(view, task, now))
                                || drains.leaves(view, service, task));
    }

    /** Whether a drain moves the slot, and so decides when its old task stops. */
    boolean isMoving(View view, Service service, SlotKey key) {
        return SlotTasks.wanted(view, key).stream().anyMatch(task -> drains.leaves(view, service, task));
    }

    /** The dependency for which the update may not begin with another slot (rule 3.12.3). */
    Optional<String> dependency(View view, Service service) {
        return UpdateRules.of(service).rollback() || Updates.hasCompleted(service) || Rebalance.isUnderWay(service)
                ? Optional.empty()
                : order.reason(view, service);
    }
}
