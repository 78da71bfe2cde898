package io.osmia.shell.internal.task;

import io.osmia.model.Rejections;
import io.osmia.shell.internal.command.Slots;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Orders the ended tasks of slots. Nodes send their output at the same time, so each round needs a request of its own. */
final class EarlierAttempts {

    /** Keeps a request small. */
    private static final int TASKS_PER_ROUND = 500;

    private record Slot(String serviceId, long number, String nodeId) {

        static Slot of(Task task, Slots slots) {
            return new Slot(task.getServiceId(), task.getSlot(), slots.has(task) ? "" : task.getNodeId());
        }
    }

    private EarlierAttempts() {}

    /**
     * The ids of the ended tasks that have a successor, the oldest of each slot in the first round. A task that its node has
     * rejected has no output, and a request that names it fails if that node is away.
     */
    static List<List<String>> rounds(List<Task> tasks, Slots slots) {
        SortedMap<Integer, List<String>> byAge = new TreeMap<>();
        for (List<Task> slot : tasks.stream().collect(Collectors.groupingBy(task -> Slot.of(task, slots))).values()) {
            List<Task> ended =
                    slot.stream().sorted(Comparator.comparing(task -> Times.of(task.getMeta().getCreatedAt())))
                            .limit(slot.size() - 1).filter(EarlierAttempts::hasEnded)
                            .filter(task -> !Rejections.byNode(task)).toList();
            for (int age = 0; age < ended.size(); age++) {
                byAge.computeIfAbsent(age, _ -> new ArrayList<>()).add(ended.get(age).getId());
            }
        }
        return byAge.values().stream().flatMap(ids -> ids.stream().gather(Gatherers.windowFixed(TASKS_PER_ROUND)))
                .toList();
    }

    static boolean hasEnded(Task task) {
        return task.getStatus().getStateValue() > TaskState.RUNNING_VALUE && !task.getNodeId().isEmpty();
    }
}
