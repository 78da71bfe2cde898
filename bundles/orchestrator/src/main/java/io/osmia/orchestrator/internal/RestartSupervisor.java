package io.osmia.orchestrator.internal;

import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Replaces tasks that ended or lost their node, as their restart policy says (rule 3.4). */
public final class RestartSupervisor {

    /** How long a replacement waits for a task that does not stop (rule 3.4.4). */
    public static final Duration OLD_TASK_TIMEOUT = Duration.ofSeconds(60);

    private final TaskFactory tasks;
    private final Versions versions;
    private final RestartHistory history = new RestartHistory();
    private final RestartRules rules = new RestartRules(history);
    private final DelayedStarts starts;

    RestartSupervisor(TaskFactory tasks, Versions versions, Duration oldTaskTimeout) {
        this.tasks = tasks;
        this.versions = versions;
        this.starts = new DelayedStarts(oldTaskTimeout);
    }

    RestartRules rules() {
        return rules;
    }

    DelayedStarts starts() {
        return starts;
    }

    RestartHistory history() {
        return history;
    }

    /**
     * Ends the task and, where its policy wants that, puts a replacement into the same slot or on the same node. A task that
     * itself still waits for its start is left for later: its start brings it back here (rule 3.4.1).
     */
    List<Edit> restart(View view, Service service, Task old, Instant now) {
        if (!TaskStates.runnable(old) || starts.contains(old.getId())) {
            return List.of();
        }
        if (!rules.wants(service, old)) {
            return List.of(new TaskEdits.Desire(old.getId(), TaskState.SHUTDOWN));
        }
        SlotKey key = SlotKey.of(service, old);
        Task replacement = tasks.make(view, versions.inPlaceOf(view, service, old), key, TaskState.READY);
        if (TaskStates.endedByItself(old)) {
            history.add(key, replacement, TaskStates.reported(old));
        }
        starts.add(replacement, before(view, key, old), delay(view, old), now);
        return List.of(new TaskEdits.Replace(List.of(old.getId()), replacement));
    }

    /** The task, those of its slot on DOWN nodes, and those that it waited for itself if it has not begun. */
    private static List<Task> before(View view, SlotKey key, Task old) {
        boolean waited = TaskStates.desires(old, TaskState.READY);
        return Slots.tasks(view, key).stream()
                .filter(task -> task.getId().equals(old.getId())
                        || (TaskStates.stopping(view, task) && (waited || TaskStates.unreachable(view, task))))
                .toList();
    }

    /** A node that must not run the task is left without delay; one that went DOWN too, which SwarmKit does not do. */
    private static Duration delay(View view, Task old) {
        return TaskStates.onInvalidNode(view, old) ? Duration.ZERO : RestartRules.delay(old);
    }

    /** Takes a replacement up again that a former leader left waiting (rule 3.8). */
    void resume(View view, Task waiting, List<Task> slot, Instant now) {
        List<Task> olds =
                slot.stream().filter(task -> TaskStates.stopping(view, task)).toList();
        // The delay is for what ended by itself, and not for what an update or a lost node replaces.
        boolean displaced = olds.stream()
                .anyMatch(old -> TaskStates.onInvalidNode(view, old) && !TaskStates.unreachable(view, old))
                || slot.stream()
                        .filter(t -> !t.getId().equals(waiting.getId()))
                        .max(TaskStates.BY_TIME)
                        .filter(old -> !TaskStates.endedByItself(old))
                        .isPresent();
        starts.add(waiting, olds, displaced ? Duration.ZERO : delayLeft(waiting, now), now);
    }

    private static Duration delayLeft(Task waiting, Instant now) {
        Duration passed = Duration.between(Times.of(waiting.getStatus().getTimestamp()), now);
        Duration delay = RestartRules.delay(waiting);
        Duration left = passed.isNegative() ? delay : delay.minus(passed);
        return left.isNegative() ? Duration.ZERO : left;
    }

    void clear() {
        history.clear();
        starts.clear();
    }
}
