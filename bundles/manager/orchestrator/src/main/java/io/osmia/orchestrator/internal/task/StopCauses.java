package io.osmia.orchestrator.internal.task;

import io.osmia.model.StopCause;
import io.osmia.orchestrator.TaskStates;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;

/** Finds the cause of a stop that follows from the state of the task or of its node. */
public final class StopCauses {
    private StopCauses() {}

    /** For a task that has ended, or may not stay on its node. */
    public static StopCause ofLoss(View view, Task task) {
        if (TaskStates.dead(task)) {
            return StopCause.CANCELLED; // it has a cause already, so only the successors that stop with it get this one
        }
        if (!(view.get(Table.NODES, task.getNodeId()) instanceof Node node) || TaskStates.down(node)) {
            return StopCause.NODE_LOST;
        }
        return TaskStates.drained(node) ? StopCause.DRAIN : StopCause.UNSUITABLE;
    }

    /** For a task of a global service or job that its diff shuts down. */
    public static StopCause ofSurplus(View view, Task task) {
        return task.hasJobIteration() && !TaskStates.onInvalidNode(view, task) ? StopCause.RUN_ENDED
                : ofLoss(view, task);
    }
}
