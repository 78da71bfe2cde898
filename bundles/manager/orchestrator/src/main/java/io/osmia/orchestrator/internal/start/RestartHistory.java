package io.osmia.orchestrator.internal.start;

import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.Version;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The restart times of each slot, for services with a limited number of attempts (rule 3.4.3). */
public final class RestartHistory {

    private record Entries(Version version, List<Instant> times) {}

    private final SortedMap<SlotKey, Entries> history = new TreeMap<>();

    /** Records a restart. A new spec version, or another iteration of a job, begins a new count. */
    public void add(SlotKey key, Task replacement, Instant time) {
        if (limited(replacement)) {
            entries(key, version(replacement)).times().add(time);
        }
    }

    private Entries entries(SlotKey key, Version version) {
        Entries known = history.get(key);
        if (known == null || !known.version().equals(version)) {
            known = new Entries(version, new ArrayList<>());
            history.put(key, known);
        }
        return known;
    }

    /**
     * The version for which restarts are counted. Jobs use their iteration, since a rollback brings a former spec
     * version back.
     */
    private static Version version(Task task) {
        return task.hasJobIteration() ? task.getJobIteration() : task.getSpecVersion();
    }

    /** How often the slot was restarted with the task's version. */
    public int count(SlotKey key, Task task) {
        return times(key, task).size();
    }

    /**
     * How often the slot was restarted with the task's version strictly between the two times. Drops earlier entries.
     */
    public int count(SlotKey key, Task task, Instant from, Instant to) {
        List<Instant> times = times(key, task);
        times.removeIf(t -> t.isBefore(from));
        return (int) times.stream().filter(t -> t.isAfter(from) && t.isBefore(to)).count();
    }

    private List<Instant> times(SlotKey key, Task task) {
        Entries known = history.get(key);
        return known != null && known.version().equals(version(task)) ? known.times() : new ArrayList<>();
    }

    /**
     * Rebuilds the history of a slot from its stored tasks: each task of the newest version that follows one that ended
     * by itself counts as a restart.
     */
    public void rebuild(SlotKey key, List<Task> tasks) {
        List<Task> all = tasks.stream().sorted(TaskStates.BY_CREATION).toList();
        int first = all.size() - 1;
        while (first > 0 && version(all.get(first - 1)).equals(version(all.getLast()))) {
            first--;
        }
        for (int i = first + 1; i < all.size(); i++) {
            if (TaskStates.spendsAttempt(all.get(i - 1))) {
                add(key, all.get(i), TaskStates.created(all.get(i)));
            }
        }
    }

    public void forgetService(String serviceId) {
        history.subMap(SlotKey.on(serviceId, ""), SlotKey.on(serviceId + '\0', "")).clear();
    }

    public void clear() {
        history.clear();
    }

    private static boolean limited(Task task) {
        return task.getSpec().getRestart().getMaxAttempts() != 0;
    }
}
