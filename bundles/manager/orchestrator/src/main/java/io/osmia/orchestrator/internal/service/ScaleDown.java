package io.osmia.orchestrator.internal.service;

import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.task.Slot;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Which slots stay when a service shrinks (rule 3.1.4). */
final class ScaleDown {

    private static final int UNPLACED = Integer.MAX_VALUE;

    private record Ranked(Slot slot, int index) {}

    private ScaleDown() {}

    /**
     * Sorts the slots, those to keep first. The slots on each node are ranked, running ones and lower slot numbers
     * first, and the highest ranks are removed first. Slots without exactly one wanted task on a node are removed before all
     * others.
     *
     * @param lost whether a task counts as one without a node
     */
    static List<Slot> order(List<Slot> slots, Predicate<Task> lost) {
        List<Slot> walk = new ArrayList<>(slots);
        walk.sort(Comparator.comparing((Slot s) -> !s.running()).thenComparing(Slot::key));
        SortedMap<String, Integer> seen = new TreeMap<>();
        List<Ranked> ranked = new ArrayList<>();
        for (Slot slot : walk) {
            boolean placed = !slot.node().isEmpty() && slot.tasks().stream().anyMatch(TaskStates::runnable)
                    && slot.tasks().stream().noneMatch(lost);
            int index = placed ? seen.merge(slot.node(), 1, Integer::sum) : UNPLACED;
            ranked.add(new Ranked(slot, index));
        }
        ranked.sort(Comparator.comparingInt(Ranked::index));
        return ranked.stream().map(Ranked::slot).toList();
    }
}
