package io.osmia.scheduler.internal;

import io.osmia.model.VolumeWait;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.List;
import java.util.Optional;

/** Builds the task states that the scheduler writes (rule 2.3). The time stamp is set when they are written. */
final class TaskStatuses {

    static final String ASSIGNED = "scheduler assigned task to node";
    static final String CONFIRMED = "scheduler confirmed task can run on preassigned node";

    private TaskStatuses() {}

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

    /** The refusals for tasks that fit on no node. */
    static List<Decision> noNode(List<Task> tasks, String explanation, boolean volumeWait) {
        String error = "no suitable node" + (explanation.isEmpty() ? "" : " (" + explanation + ")");
        return tasks.stream().flatMap(task -> refusal(task, error, volumeWait).stream()).toList();
    }

    /** Adds the first reason why the task got neither the room of others nor a node that is cut off. */
    static String withVeto(String explanation, List<String> vetoes) {
        return vetoes.isEmpty() ? explanation : explanation + (explanation.isEmpty() ? "" : "; ") + vetoes.getFirst();
    }

    /** The decision to shut down a pending task that is no longer wanted. */
    static Decision retirement(Task task) {
        return new Decision.Retire(task.toBuilder()
                .setStatus(task.getStatus().toBuilder().setState(TaskState.SHUTDOWN).clearErr())
                .build());
    }
}
