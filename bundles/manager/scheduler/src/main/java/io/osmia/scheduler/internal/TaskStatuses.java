package io.osmia.scheduler.internal;

import io.osmia.model.VolumeWait;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.Optional;

/** Builds the task states that the scheduler writes (rule 2.3). The time stamp is set when they are written. */
final class TaskStatuses {

    static final String ASSIGNED = "scheduler assigned task to node";
    static final String CONFIRMED = "scheduler confirmed task can run on preassigned node";

    private TaskStatuses() {}

    /** Whether the task's desired state lets it run. */
    static boolean wanted(Task task) {
        return task.getDesiredState().getNumber() <= TaskState.COMPLETE.getNumber();
    }

    /** The task on its node, with the generic resources it gets there (rule 4.5.4). */
    static Task assigned(Task task, NodeState node, String message) {
        return task.toBuilder()
                .setNodeId(node.id())
                .clearAssignedGenericResources()
                .addAllAssignedGenericResources(node.choose(NodeState.reservation(task)))
                .setStatus(TaskStatus.newBuilder()
                        .setState(TaskState.ASSIGNED)
                        .setMessage(message))
                .build();
    }

    /** The decision to give the task the reason why it still waits; empty if it has that reason. */
    static Optional<Decision> refusal(Task task, String error, boolean volumeWait) {
        TaskStatus status = task.getStatus();
        return status.getErr().equals(error) && VolumeWait.is(status) == volumeWait ? Optional.empty()
                : Optional.of(new Decision.Refuse(
                        task.toBuilder().setStatus(VolumeWait.set(status, error, volumeWait)).build()));
    }

    /** The task in state SHUTDOWN, for a pending task that is no longer wanted. */
    static Task retired(Task task) {
        return task.toBuilder()
                .setStatus(task.getStatus().toBuilder()
                        .setState(TaskState.SHUTDOWN)
                        .clearErr())
                .build();
    }
}
