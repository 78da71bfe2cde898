package io.osmia.model;

import com.google.protobuf.Timestamp;
import io.osmia.wire.UndeclaredField;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;

/**
 * Tasks that a manager rejects, because their node or a volume no longer suits them. Their node learns that later, and
 * then stops them. The status has no {@code applied_at} until the node has reported the stop.
 */
public final class Rejections {

    // The texts are those of SwarmKit.
    public static final String BY_CONSTRAINTS = "task rejected by constraint enforcer";
    public static final String BY_VOLUMES = "task rejected by volume enforcer";

    private Rejections() {}

    /**
     * The task with the status REJECTED.
     *
     * @param message one of the constants of this class
     */
    public static Task reject(Task task, String message, String reason, Timestamp now) {
        Task.Builder rejected = task.toBuilder();
        TaskStatus.Builder status = rejected.getStatusBuilder();
        boolean assigned = status.getStateValue() >= TaskState.ASSIGNED_VALUE;
        status.setState(TaskState.REJECTED)
                .setMessage(message)
                .setUnknownFields(UndeclaredField.REJECTED_BY_MANAGER.mark(status.getUnknownFields(), message, true))
                .setErr(reason)
                .setTimestamp(now)
                .clearAppliedBy()
                .clearAppliedAt();
        if (!assigned) {
            status.setAppliedAt(now); // the task was never sent to its node, so no report will come
        }
        return rejected.build();
    }

    /**
     * The task as its node gets it. An agent reports nothing about a task that arrives with a final state, so a rejected
     * one is sent as an assigned one that is to stop, until the node has answered.
     */
    public static Task forNode(Task task) {
        if (!mayStillRun(task)) {
            return task;
        }
        return task.toBuilder().setDesiredState(TaskFacts.isWanted(task) ? TaskState.SHUTDOWN : task.getDesiredState())
                .setStatus(TaskStatus.newBuilder().setState(TaskState.ASSIGNED)).build();
    }

    /** Whether a manager has rejected the task, and not its node. */
    public static boolean byManager(Task task) {
        TaskStatus status = task.getStatus();
        return status.getState() == TaskState.REJECTED
                && UndeclaredField.REJECTED_BY_MANAGER.marks(status.getUnknownFields(), status.getMessage());
    }

    /** Whether the task's node has rejected it, so that it has never run. */
    public static boolean byNode(Task task) {
        return task.getStatus().getState() == TaskState.REJECTED && !byManager(task);
    }

    /** Whether the task is rejected, but its node has not reported its stop yet. */
    public static boolean mayStillRun(Task task) {
        return byManager(task) && !task.getStatus().hasAppliedAt();
    }

    /** Whether the task's node has the task, or is about to get it. */
    public static boolean isOnNode(Task task) {
        return task.getStatus().getStateValue() >= TaskState.ASSIGNED_VALUE && !isOver(task);
    }

    /** Whether the task has ended and its workload has stopped. */
    public static boolean isOver(Task task) {
        return task.getStatus().getStateValue() > TaskState.RUNNING_VALUE && !mayStillRun(task);
    }
}
