package io.osmia.orchestrator.internal.update;

import io.osmia.availability.TaskConditions;
import io.osmia.orchestrator.internal.slot.SlotFacts;
import io.osmia.orchestrator.internal.slot.UpdateNeed;
import io.osmia.orchestrator.internal.slot.UpdateNeed.Abandoned;
import io.osmia.orchestrator.internal.slot.UpdateNeed.Admission;
import io.osmia.orchestrator.internal.slot.UpdateNeed.Later;
import io.osmia.orchestrator.internal.slot.UpdateNeed.None;
import io.osmia.orchestrator.internal.slot.UpdateNeed.Returning;
import io.osmia.orchestrator.internal.slot.UpdateNeed.Skipped;
import io.osmia.orchestrator.internal.slot.UpdateNeed.Taken;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.settings.ConditionRules;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.SlotProgress;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The slots of one service by their {@link UpdateNeed}. It is an index of the store, so that a step costs only its own slots. */
final class RolloutSlots {

    /** The denominator of the failure ratio. */
    private final SortedMap<SlotKey, UpdateNeed> all = new TreeMap<>();
    private final NavigableSet<SlotKey> waiting = new TreeSet<>();
    /** The waiting slots without a ready task. They go first, so that no working slot is stopped while they are down. */
    private final NavigableSet<SlotKey> idle = new TreeSet<>();
    /** The idle slots whose task is merely on its way back. */
    private final SortedSet<SlotKey> returning = new TreeSet<>();
    /** The slots that keep the update from completing, although they neither wait nor count for the parallelism. */
    private final SortedSet<SlotKey> unfinished = new TreeSet<>();
    private final SortedSet<SlotKey> skipped = new TreeSet<>();
    private final SortedSet<SlotKey> unplaced = new TreeSet<>();
    private final SortedMap<SlotKey, Taken> busy = new TreeMap<>();

    void read(SlotFacts facts) {
        SlotKey key = facts.key();
        UpdateNeed need = UpdateNeed.of(facts);
        all.put(key, need);
        List.of(waiting, idle, returning, unplaced, skipped, unfinished, busy.keySet())
                .forEach(slots -> slots.remove(key));
        switch (need) {
            case None _ -> all.remove(key);
            case Skipped _ -> {
                all.remove(key);
                skipped.add(key);
            }
            case Abandoned _ -> {}
            case Later _ -> unfinished.add(key);
            case Returning _ -> unplaced.add(key);
            case Admission _ -> {
                waiting.add(key);
                if (!hasReadyTask(facts.wanted())) {
                    idle.add(key);
                }
                if (idle.contains(key) && !facts.wanted().isEmpty()
                        && facts.wanted().stream().allMatch(facts::isReturning)) {
                    returning.add(key);
                }
            }
            case Taken taken -> busy.put(key, taken);
        }
    }

    /** Frees the places of the slots whose delay has passed. Returns when the next one does. */
    Optional<Instant> release(Duration delay, Instant now) {
        busy.values().removeIf(taken -> taken.old().isEmpty() && taken.progress().hasSince()
                && !now.isBefore(Times.of(taken.progress().getSince()).plus(delay)));
        return busy.values().stream().filter(taken -> taken.old().isEmpty()).map(Taken::progress)
                .filter(SlotProgress::hasSince)
                .map(progress -> Times.of(progress.getSince()).plus(delay)).min(Instant::compareTo);
    }

    int size() {
        return all.size();
    }

    SortedMap<SlotKey, Taken> busy() {
        return busy;
    }

    boolean hasWaiting() {
        return !waiting.isEmpty() && unplaced.isEmpty();
    }

    boolean hasIdle() {
        return !idle.isEmpty();
    }

    /** Whether an idle slot will not get ready by itself. */
    boolean hasFailing() {
        return idle.size() > returning.size();
    }

    /** An update that has had to skip all its slots has not shown that its version works. */
    boolean isDone() {
        return (skipped.isEmpty() || !all.isEmpty()) && waiting.isEmpty() && unplaced.isEmpty() && unfinished.isEmpty()
                && busy.isEmpty();
    }

    /** Takes a slot out of the order until it is read again. */
    void admitted(SlotKey key) {
        waiting.remove(key);
        idle.remove(key);
        returning.remove(key);
        unfinished.add(key);
    }

    /**
     * The next slot (rules 3.6.5, 3.19.4).
     *
     * @param limited whether the gate limits the update
     */
    SlotKey next(View view, boolean limited) {
        if (hasIdle()) {
            return idle.stream().filter(key -> !returning.contains(key)).findFirst().orElse(idle.first());
        }
        return limited || roles(SlotTasks.wanted(view, waiting.first())).findAny().isPresent() ? leastImportant(view)
                : waiting.first();
    }

    /**
     * The slots with the rarest role come last, so that a primary changes once. Of equally rare roles the first in the alphabet comes
     * last, which suits "primary" beside "replica", "secondary" or "standby".
     */
    private SlotKey leastImportant(View view) {
        SortedMap<String, Integer> holders = new TreeMap<>();
        roles(view.find(Table.TASKS, By.service(waiting.first().service())).stream()
                .filter(task -> TaskConditions.of(view, task).isWorking()).toList())
                .forEach(role -> holders.merge(role, 1, Integer::sum));
        List<String> rarestLast = holders.entrySet().stream().sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey).toList().reversed();
        return Collections.min(waiting, Comparator.comparingInt(
                key -> roles(SlotTasks.wanted(view, key)).mapToInt(rarestLast::indexOf).max().orElse(-1)));
    }

    private static Stream<String> roles(List<Task> tasks) {
        return tasks.stream().flatMap(task -> ProbeResults.of(task.getStatus()).roles().stream());
    }

    static boolean hasReadyTask(List<Task> tasks) {
        return tasks.stream().anyMatch(task -> ConditionRules.reported(task).isUp());
    }
}
