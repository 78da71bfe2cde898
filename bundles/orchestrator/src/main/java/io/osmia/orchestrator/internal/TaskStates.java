package io.osmia.orchestrator.internal;

import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Rejections;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** What the two states of a task and the state of its node mean to an orchestrator (rules 2.1, 2.6, 3.1.6). */
final class TaskStates {

    /** When the last report came in; the manager's time counts before the agent's (rule 2.7). */
    static final Comparator<Task> BY_TIME =
            Comparator.comparing(TaskStates::reported).thenComparing(Task::getId);

    /** The newest last. */
    static final Comparator<Task> BY_CREATION =
            Comparator.comparing(TaskStates::created).thenComparing(Task::getId);

    private TaskStates() {}

    /** Meant to run, now or soon, or to have run to its end if it is of a job. */
    static boolean runnable(Task task) {
        return task.getDesiredState().getNumber() <= TaskState.COMPLETE_VALUE;
    }

    /** Observed beyond RUNNING: it will not run again. */
    static boolean dead(Task task) {
        return observed(task) > TaskState.RUNNING_VALUE;
    }

    /** Ended, and not because a node was drained or lost, or no longer suits: what a restart policy is for. */
    static boolean endedByItself(Task task) {
        return switch (task.getStatus().getState()) {
            case COMPLETE, FAILED -> true;
            case REJECTED -> !Rejections.byManager(task);
            default -> false;
        };
    }

    static int observed(Task task) {
        return task.getStatus().getState().getNumber();
    }

    static boolean desires(Task task, TaskState state) {
        return task.getDesiredState() == state;
    }

    /** Nothing on any node needs to be stopped before the object may go. */
    static boolean reapable(Task task) {
        return Rejections.isOver(task) || neverBegins(task);
    }

    /** Nobody wants it any more, and its node has not heard of it. */
    private static boolean neverBegins(Task task) {
        return !runnable(task) && observed(task) < TaskState.ASSIGNED_VALUE;
    }

    static Instant created(Task task) {
        return Times.of(task.getMeta().getCreatedAt());
    }

    static Instant reported(Task task) {
        return Times.of(
                task.getStatus().hasAppliedAt()
                        ? task.getStatus().getAppliedAt()
                        : task.getStatus().getTimestamp());
    }

    /** Whether the task is assigned to a node that must not run it (rule 3.1.6). */
    static boolean onInvalidNode(View view, Task task) {
        return !task.getNodeId().isEmpty() && invalid(view.get(Table.NODES, task.getNodeId()));
    }

    static boolean invalid(@Nullable Node node) {
        return node == null || down(node) || drained(node);
    }

    static boolean down(Node node) {
        return node.getStatus().getState() == NodeStatus.State.DOWN;
    }

    static boolean drained(Node node) {
        return node.getSpec().getAvailability() == NodeSpec.Availability.DRAIN;
    }

    static boolean paused(Node node) {
        return node.getSpec().getAvailability() == NodeSpec.Availability.PAUSE;
    }

    /** Told to stop, and may still run. */
    static boolean stopping(View view, Task task) {
        return !runnable(task) && !stopped(view, task);
    }

    /** Whether nothing of the task can be running any more: it ended, never began, or its node was removed. */
    static boolean stopped(View view, @Nullable Task task) {
        return task == null
                || reapable(task)
                || task.getNodeId().isEmpty()
                || view.get(Table.NODES, task.getNodeId()) == null;
    }

    /** Whether the task may still run on a node that is DOWN. Its end is not reported until that node returns. */
    static boolean unreachable(View view, @Nullable Task task) {
        return task != null && !reapable(task) && view.get(Table.NODES, task.getNodeId()) instanceof Node node
                && down(node);
    }
}
