package io.osmia.settings;

import io.osmia.model.Displacement;
import io.osmia.model.TaskFacts;
import io.osmia.model.TaskRole;
import io.osmia.wire.Interruptions;
import io.osmia.wire.ProbeDetails;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.Unconfirmed;
import io.osmia.wire.Unobserved;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;

/** Computes the condition of a task (rule 2.10). No other class combines the marks of a task. */
public final class ConditionRules {
    /** The facts that are not in the task. Each is asked for only if it decides; the defaults are those of a task that nothing affects. */
    public interface Surroundings {
        /** DOWN for a node that has been removed. */
        default NodeStatus.State nodeState() {
            return NodeStatus.State.READY;
        }

        default TaskRole role() {
            return TaskRole.LIVE;
        }

        /** Whether the slot waits for the task's DOWN node because of its data. */
        default boolean isKept() {
            return false;
        }

        /** Whether an operation on local data has asked for the task's replacement. */
        default boolean isEvicted() {
            return false;
        }
    }

    private static final Surroundings NONE = new Surroundings() {};

    private ConditionRules() {}

    /**
     * The condition by the task alone, as its node has last reported it. The steps of an update use it, since the loss of a node must not
     * undo a step.
     */
    public static TaskCondition reported(Task task) {
        return of(task, NONE);
    }

    public static TaskCondition of(Task task, Surroundings around) {
        int state = task.getStatus().getStateValue();
        if (state > TaskState.RUNNING_VALUE) {
            return TaskCondition.ENDED;
        }
        if (!TaskFacts.isWanted(task)) {
            return state < TaskState.ASSIGNED_VALUE ? TaskCondition.ENDED : TaskCondition.STOPPING;
        }
        NodeStatus.State node = around.nodeState();
        if (node == NodeStatus.State.DOWN && !task.getNodeId().isEmpty()) {
            return onDownNode(task, around);
        }
        if (state < TaskState.RUNNING_VALUE) {
            return state == TaskState.STARTING_VALUE ? TaskCondition.STARTING : TaskCondition.WAITING;
        }
        return running(task, around, node);
    }

    /** Whether the task is unready only because its probe answers late. It then gets the traffic that no ready task can take. */
    public static boolean isBusy(Task task, TaskCondition condition) {
        return condition == TaskCondition.UNREADY && ProbeDetails.of(task.getStatus()).readyLate();
    }

    private static TaskCondition onDownNode(Task task, Surroundings around) {
        if (Interruptions.isWithdrawn(task.getStatus()) || !around.isKept()) {
            return TaskCondition.LOST;
        }
        return passesProbe(task) && around.role().getsTraffic() ? TaskCondition.KEPT : TaskCondition.KEPT_IDLE;
    }

    private static TaskCondition running(Task task, Surroundings around, NodeStatus.State node) {
        TaskStatus status = task.getStatus();
        if (Interruptions.isWithdrawn(status)) {
            return TaskCondition.WITHDRAWN;
        }
        if (!passesProbe(task)) {
            return TaskCondition.UNREADY;
        }
        if (!around.role().getsTraffic()) {
            return TaskCondition.STANDBY;
        }
        if (Displacement.isVictim(task) || around.isEvicted()) {
            return TaskCondition.EVICTED;
        }
        boolean isCurrent = node == NodeStatus.State.READY && !Unconfirmed.is(status) && !Unobserved.is(status);
        return isCurrent ? TaskCondition.READY : TaskCondition.UNCONFIRMED;
    }

    private static boolean passesProbe(Task task) {
        return ProbeResults.isReady(task.getStatus()) || ProbeLabels.readiness(task.getSpec()).isEmpty();
    }
}
