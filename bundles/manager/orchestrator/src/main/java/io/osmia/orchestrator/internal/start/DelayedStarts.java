package io.osmia.orchestrator.internal.start;

import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.task.StopGracePeriod;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.settings.StopDelay;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.DeadlineQueue;
import io.osmia.store.loop.Edit;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts replacements that wait with the desired state READY. Each waits for its restart delay and, at the same time,
 * for the former tasks of its slot to stop, at most for the old-task timeout or their grace period (rule 3.4.4). A
 * replacement is only checked after a commit that concerns it, or at its deadline.
 *
 * <p>A task on a DOWN node may still run. Its replacement waits as long as it has no node itself: a desired state
 * cannot be taken back, and the node that it gets may be the returning one. It also waits while the service keeps
 * its tasks on that node (rule 3.13.3).
 */
public final class DelayedStarts {

    /**
     * The conditions for the start of one replacement.
     *
     * @param maxWait how long to wait for the old tasks
     * @param timeout when that time ends; null until the old tasks have got the order to stop
     */
    private record Start(List<String> olds, Instant notBefore, Duration maxWait, @Nullable Instant timeout) {

        Start with(@Nullable Instant end) {
            return new Start(olds, notBefore, maxWait, end);
        }
    }

    /** How long a replacement waits for a task that does not stop (rule 3.4.4). */
    public static final Duration OLD_TASK_TIMEOUT = Duration.ofSeconds(60);

    private final LostNodes lost;
    private final SortedMap<String, Start> waiting = new TreeMap<>();
    private final SortedMap<String, SortedSet<String>> byOld = new TreeMap<>();
    private final DeadlineQueue deadlines = new DeadlineQueue();

    DelayedStarts(LostNodes lost) {
        this.lost = lost;
    }

    /**
     * Schedules the start of a task, and replaces its earlier entry. The task's own grace period counts for the wait,
     * since the old tasks get it too if it is longer.
     */
    public void add(Task task, List<Task> before, Duration delay, Instant now) {
        String id = task.getId();
        cancel(id);
        List<String> olds = before.stream().map(Task::getId).toList();
        Duration maxWait =
                before.isEmpty() ? Duration.ZERO : StopGracePeriod.over(with(before, task), OLD_TASK_TIMEOUT);
        waiting.put(id, new Start(olds, now.plus(delay), maxWait, now.plus(maxWait)));
        olds.forEach(old -> byOld.computeIfAbsent(old, k -> new TreeSet<>()).add(id));
        deadlines.set(id, now);
    }

    private static List<Task> with(List<Task> before, Task task) {
        return Stream.concat(before.stream(), Stream.of(task)).toList();
    }

    public boolean contains(String task) {
        return waiting.containsKey(task);
    }

    /** Rechecks the start of a changed or removed task, and the starts that wait for it. */
    public void taskTouched(String task, Instant now) {
        if (waiting.containsKey(task)) {
            deadlines.set(task, now);
        }
        byOld.getOrDefault(task, new TreeSet<>()).forEach(t -> deadlines.set(t, now));
    }

    /** Rechecks the starts that wait for tasks on a node that went DOWN or was removed. */
    public void nodeLost(View view, String node, Instant now) {
        if (!byOld.isEmpty()) {
            view.find(Table.TASKS, By.node(node)).forEach(t -> taskTouched(t.getId(), now));
        }
    }

    /** The edits that start the tasks whose wait is over. */
    public List<Edit> due(View view, Instant now) {
        List<Edit> edits = new ArrayList<>();
        for (String id = deadlines.takeDue(now); id != null; id = deadlines.takeDue(now)) {
            Start start = waiting.get(id);
            Task task = view.get(Table.TASKS, id);
            if (start == null || task == null || !TaskStates.desires(task, TaskState.READY)) {
                cancel(id);
            } else if (isDue(view, task, start, now)) {
                cancel(id);
                edits.add(TaskEdits.start(id));
            }
        }
        return edits;
    }

    /** Whether the task may start. If not, it is checked again at its deadline, or when it or an old task changes. */
    private boolean isDue(View view, Task task, Start start, Instant now) {
        boolean beside = TaskStates.isBesidePredecessor(view, task);
        if (beside && !TaskStates.endedByItself(task)) {
            waiting.put(task.getId(), start.with(null));
            return false;
        }
        List<Task> olds = start.olds().stream()
                .flatMap(old -> Stream.ofNullable(view.get(Table.TASKS, old)))
                .filter(old -> !TaskStates.stopped(view, old))
                .toList();
        long unreachable = olds.stream().filter(old -> TaskStates.unreachable(view, old)).count();
        Instant timeout = Objects.requireNonNullElse(start.timeout(), now.plus(start.maxWait()));
        // A rejected successor only waits for its restart delay, since its predecessor stays.
        boolean stopping = !beside && olds.size() > unreachable;
        boolean unplaced = unreachable > 0 && task.getNodeId().isEmpty() && !TaskStates.dead(task);
        boolean unlimited = unplaced || olds.stream().anyMatch(old -> lost.keeps(view, old, now));
        waiting.put(task.getId(), start.with(unlimited ? null : timeout));
        if (unlimited) {
            return false;
        }
        Instant last = timeout.plus(longerStopDelay(view, task));
        Instant earliest = stopping && last.isAfter(start.notBefore()) ? last : start.notBefore();
        if (now.isBefore(earliest)) {
            deadlines.set(task.getId(), earliest);
            return false;
        }
        return true;
    }

    /** The grace period of the old tasks begins only after their stop delay (rule 5.7). */
    private static Duration longerStopDelay(View view, Task task) {
        return view.get(Table.SERVICES, task.getServiceId()) instanceof Service service
                ? StopDelay.of(service.getSpec()).minus(StopDelay.USUAL)
                : Duration.ZERO;
    }

    private void cancel(String task) {
        deadlines.remove(task);
        Start start = waiting.remove(task);
        if (start == null) {
            return;
        }
        for (String old : start.olds()) {
            byOld.computeIfPresent(old, (k, tasks) -> {
                tasks.remove(task);
                return tasks.isEmpty() ? null : tasks;
            });
        }
    }

    /** The time of the next check; null if none is scheduled. */
    public @Nullable Instant deadline() {
        return deadlines.first();
    }

    public void clear() {
        waiting.clear();
        byOld.clear();
        deadlines.clear();
    }
}
