package io.osmia.model;

import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Instant;
import java.util.Comparator;

/** Facts about a task that managers and clients have to read in the same way. */
public final class TaskFacts {

    /** By service, then by slot or node, then the newest first (rule 10.5). */
    public static final Comparator<Task> BY_SLOT =
            Comparator.<Task, String>comparing(task -> task.getServiceAnnotations().getName())
                    .thenComparing(Task::getSlot, Long::compareUnsigned)
                    .thenComparing(task -> task.getSlot() == 0 ? task.getNodeId() : "")
                    .thenComparing(task -> Times.of(task.getMeta().getCreatedAt()), Comparator.reverseOrder())
                    .thenComparing(Task::getId);

    private TaskFacts() {}

    /** {@code service.slot}, or {@code service.node-id} in the global modes. */
    public static String name(Task task, Service service) {
        return name(task, service.getSpec().hasReplicatedJob() ? "" : task.getNodeId());
    }

    /**
     * {@code service.slot}, or {@code service.node}. The attachment of a container to a network has the container's id as its name.
     *
     * @param node replaces slot 0; empty for a task of a replicated job, whose slots begin at 0
     */
    public static String name(Task task, String node) {
        if (task.getSpec().hasAttachment()) {
            return task.getSpec().getAttachment().getContainerId();
        }
        if (ContainerTasks.is(task)) {
            return ContainerTasks.name(task);
        }
        String service = task.getServiceAnnotations().getName();
        String owner = service.isEmpty() ? task.getServiceId() : service;
        boolean hasSlot = task.getSlot() != 0 || node.isEmpty();
        return owner + "." + (hasSlot ? Long.toUnsignedString(task.getSlot()) : node);
    }

    /** Whether an agent gets the task and reports its state. The containers of {@code docker run} follow their engines instead. */
    public static boolean isForAgent(Task task) {
        return !ContainerTasks.is(task);
    }

    /** Whether the task should run, or complete if it belongs to a job. Other tasks are kept as history. */
    public static boolean isWanted(Task task) {
        return task.getDesiredStateValue() <= TaskState.COMPLETE_VALUE;
    }

    /** Whether the task is wanted and has not ended. */
    public static boolean isAlive(Task task) {
        return isWanted(task) && task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE;
    }

    /** Whether the task runs and is meant to. */
    public static boolean isRunning(Task task) {
        return isWanted(task) && task.getStatus().getState() == TaskState.RUNNING;
    }

    /** A restart delay of a minute or more shows that the task is meant to end and to be repeated. */
    public static boolean isRepeated(TaskSpec spec) {
        return spec.getRestart().getDelay().getSeconds() >= 60;
    }

    /** Whether a task that is meant to keep running has exited with 0. */
    public static boolean hasEndedEarly(Task task) {
        RestartPolicy restart = task.getSpec().getRestart();
        return task.getStatus().getState() == TaskState.COMPLETE && !task.hasJobIteration()
                && (!task.getSpec().hasRestart() || restart.getCondition() == RestartPolicy.RestartCondition.ANY)
                && !isRepeated(task.getSpec());
    }

    /** The time of the last status, by the clock of the leader, if it has recorded that. */
    public static Instant reported(Task task) {
        TaskStatus status = task.getStatus();
        return Times.of(status.hasAppliedAt() ? status.getAppliedAt() : status.getTimestamp());
    }
}
