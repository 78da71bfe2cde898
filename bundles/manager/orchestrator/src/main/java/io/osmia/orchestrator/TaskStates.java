package io.osmia.orchestrator;

import io.osmia.model.Rejections;
import io.osmia.model.StopCause;
import io.osmia.model.Succession;
import io.osmia.model.TaskFacts;
import io.osmia.model.VolumeWait;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.OneShots;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** Predicates on the states of tasks and their nodes (rules 2.1, 2.6, 3.1.6). */
public final class TaskStates {

    /** Orders tasks by their last report; the manager's time takes precedence over the agent's (rule 2.7). */
    public static final Comparator<Task> BY_TIME =
            Comparator.comparing(TaskFacts::reported).thenComparing(Task::getId);

    /** Orders tasks by creation, the newest last. */
    public static final Comparator<Task> BY_CREATION =
            Comparator.comparing(TaskStates::created).thenComparing(Task::getId);

    /** Orders the tasks that were last reported as up after the others. */
    public static final Comparator<Task> BY_UP = Comparator.comparing(task -> ConditionRules.reported(task).isUp());

    /** As {@link #BY_UP}, and then by creation. */
    public static final Comparator<Task> BY_READINESS = BY_UP.thenComparing(BY_CREATION);

    private TaskStates() {}

    /** Whether the task is meant to run: its desired state is READY or RUNNING, or COMPLETE for a job. */
    public static boolean runnable(Task task) {
        return task.getDesiredState().getNumber() <= TaskState.COMPLETE_VALUE;
    }

    /** Whether the task has ended: its observed state is beyond RUNNING. */
    public static boolean dead(Task task) {
        return observed(task) > TaskState.RUNNING_VALUE;
    }

    /** Whether the task ended without a drained, lost or unsuitable node being the cause. */
    public static boolean endedByItself(Task task) {
        return switch (task.getStatus().getState()) {
            case COMPLETE, FAILED -> true;
            case REJECTED -> !Rejections.byManager(task);
            default -> false;
        };
    }

    /** Whether the end of the task counts against {@code max_attempts} (rule 3.4.2). Reboots would otherwise use them up. */
    public static boolean spendsAttempt(Task task) {
        return StopCause.of(task).filter(StopCause::spendsAttempt).isPresent();
    }

    /** Whether the end of the task counts against its version in an update (rule 3.6.9). */
    public static boolean failsUpdate(Task task) {
        return spendsAttempt(task) && !OneShots.hasSucceeded(task);
    }

    /** Whether the task is a successor whose predecessor has not been told to stop (rule 3.6.8). */
    public static boolean isBesidePredecessor(View view, Task task) {
        String id = Succession.predecessorId(task);
        return !id.isEmpty() && runnable(task) && view.get(Table.TASKS, id) instanceof Task old && runnable(old);
    }

    /** Whether the predecessor may stop: the task is prepared, lacks an address or a volume that only one of them can have, or is part of a swap. */
    public static boolean canTakeOver(Task task) {
        return switch (task.getStatus().getState()) {
            case READY, STARTING, RUNNING -> true;
            case NEW -> !task.getStatus().getErr().isEmpty();
            case PENDING -> VolumeWait.is(task.getStatus());
            default -> false;
        };
    }

    public static int observed(Task task) {
        return task.getStatus().getState().getNumber();
    }

    public static boolean desires(Task task, TaskState state) {
        return task.getDesiredState() == state;
    }

    /** Whether the task can be deleted, because no node has to stop it first. */
    public static boolean reapable(Task task) {
        return Rejections.isOver(task) || neverBegins(task);
    }

    /** Whether the task was cancelled before it was assigned to a node. */
    private static boolean neverBegins(Task task) {
        return !runnable(task) && observed(task) < TaskState.ASSIGNED_VALUE;
    }

    public static Instant created(Task task) {
        return Times.of(task.getMeta().getCreatedAt());
    }

    /** Whether the task is assigned to a node that must not run it (rule 3.1.6). */
    public static boolean onInvalidNode(View view, Task task) {
        return !task.getNodeId().isEmpty() && invalid(view.get(Table.NODES, task.getNodeId()));
    }

    public static boolean invalid(@Nullable Node node) {
        return node == null || down(node) || drained(node);
    }

    public static boolean down(Node node) {
        return node.getStatus().getState() == NodeStatus.State.DOWN;
    }

    public static boolean drained(Node node) {
        return node.getSpec().getAvailability() == NodeSpec.Availability.DRAIN;
    }

    public static boolean paused(Node node) {
        return node.getSpec().getAvailability() == NodeSpec.Availability.PAUSE;
    }

    /** Whether the task was told to stop, and may still run. */
    public static boolean stopping(View view, Task task) {
        return !runnable(task) && !stopped(view, task);
    }

    /** Whether the task cannot be running any more: it ended, never began, or its node was removed. */
    public static boolean stopped(View view, @Nullable Task task) {
        return task == null
                || reapable(task)
                || task.getNodeId().isEmpty()
                || view.get(Table.NODES, task.getNodeId()) == null;
    }

    /** Whether the task may still run on a node that is DOWN. Its end is not reported until that node returns. */
    public static boolean unreachable(View view, @Nullable Task task) {
        return task != null && !reapable(task) && view.get(Table.NODES, task.getNodeId()) instanceof Node node
                && down(node);
    }
}
