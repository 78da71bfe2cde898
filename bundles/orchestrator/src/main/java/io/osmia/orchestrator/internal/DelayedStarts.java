package io.osmia.orchestrator.internal;

import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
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
 * Replacements that are prepared (desired READY) and wait for their turn: for a delay, and for the tasks before them to
 * stop, but not longer than the old-task timeout or their grace period, which run beside the delay (rule 3.4.4). Only those that
 * a commit or the time has touched are looked at.
 *
 * <p>A task on a DOWN node may still run. Its replacement waits as long as it has no node itself: a desired state cannot be taken
 * back, and the node that it gets may be the returning one.
 */
final class DelayedStarts {

    /**
     * @param patience how long to wait for the old tasks
     * @param timeout when that time ends; null while the task has no node and an old one is on a DOWN node, which has
     *     not got the order to stop
     */
    private record Start(List<String> olds, Instant notBefore, Duration patience, @Nullable Instant timeout) {

        Start with(@Nullable Instant end) {
            return new Start(olds, notBefore, patience, end);
        }
    }

    private final Duration oldTaskTimeout;
    private final SortedMap<String, Start> waiting = new TreeMap<>();
    private final SortedMap<String, SortedSet<String>> byOld = new TreeMap<>();
    private final Timetable timetable = new Timetable();

    DelayedStarts(Duration oldTaskTimeout) {
        this.oldTaskTimeout = oldTaskTimeout;
    }

    /** Adds one in place of an earlier one for the same task, whose grace period may hold for those before it too. */
    void add(Task task, List<Task> before, Duration delay, Instant now) {
        String id = task.getId();
        cancel(id);
        List<String> olds = before.stream().map(Task::getId).toList();
        Duration patience = before.isEmpty() ? Duration.ZERO : Grace.over(with(before, task), oldTaskTimeout);
        waiting.put(id, new Start(olds, now.plus(delay), patience, now.plus(patience)));
        olds.forEach(old -> byOld.computeIfAbsent(old, k -> new TreeSet<>()).add(id));
        timetable.set(id, now);
    }

    private static List<Task> with(List<Task> before, Task task) {
        return Stream.concat(before.stream(), Stream.of(task)).toList();
    }

    boolean contains(String task) {
        return waiting.containsKey(task);
    }

    /** A task was changed or removed. */
    void taskTouched(String task, Instant now) {
        if (waiting.containsKey(task)) {
            timetable.set(task, now);
        }
        byOld.getOrDefault(task, new TreeSet<>()).forEach(t -> timetable.set(t, now));
    }

    /** A node went down or was removed. */
    void nodeLost(View view, String node, Instant now) {
        if (!byOld.isEmpty()) {
            view.find(Table.TASKS, By.node(node)).forEach(t -> taskTouched(t.getId(), now));
        }
    }

    /** What is to be started now. */
    List<Edit> due(View view, Instant now) {
        List<Edit> edits = new ArrayList<>();
        for (String id = timetable.takeDue(now); id != null; id = timetable.takeDue(now)) {
            Start start = waiting.get(id);
            Task task = view.get(Table.TASKS, id);
            if (start == null || task == null || !TaskStates.desires(task, TaskState.READY)) {
                cancel(id);
            } else if (isDue(view, task, start, now)) {
                cancel(id);
                edits.add(new TaskEdits.Desire(id, Jobs.goal(task)));
            }
        }
        return edits;
    }

    /** Whether the task may start. If it may not, the timetable or a change of one of the tasks causes the next look. */
    private boolean isDue(View view, Task task, Start start, Instant now) {
        List<Task> olds = start.olds().stream()
                .flatMap(old -> Stream.ofNullable(view.get(Table.TASKS, old)))
                .filter(old -> !TaskStates.stopped(view, old))
                .toList();
        long unreachable = olds.stream().filter(old -> TaskStates.unreachable(view, old)).count();
        Instant timeout = Objects.requireNonNullElse(start.timeout(), now.plus(start.patience()));
        boolean stopping = olds.size() > unreachable;
        boolean unplaced = unreachable > 0 && task.getNodeId().isEmpty() && !TaskStates.dead(task);
        waiting.put(task.getId(), start.with(unplaced ? null : timeout));
        if (unplaced) {
            return false;
        }
        Instant earliest = stopping && timeout.isAfter(start.notBefore()) ? timeout : start.notBefore();
        if (now.isBefore(earliest)) {
            timetable.set(task.getId(), earliest);
            return false;
        }
        return true;
    }

    private void cancel(String task) {
        timetable.remove(task);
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

    /** When the next one must be looked at; null for never. */
    @Nullable
    Instant deadline() {
        return timetable.first();
    }

    void clear() {
        waiting.clear();
        byOld.clear();
        timetable.clear();
    }
}
