package io.osmia.agent.internal.task;

import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The runners of this node by slot. All tasks of a global service have the slot 0. Not thread-safe. */
final class SlotRunners {

    private record Slot(String serviceId, long number) {

        Slot(Task task) {
            this(task.getServiceId(), task.getSlot());
        }
    }

    private final Map<Slot, List<TaskRunner>> bySlot = new HashMap<>();

    /** Ignores a task without a service, which has no slot. */
    void add(TaskRunner runner) {
        if (!runner.task().getServiceId().isEmpty()) {
            bySlot.computeIfAbsent(new Slot(runner.task()), slot -> new ArrayList<>()).add(runner);
        }
    }

    void remove(TaskRunner runner) {
        bySlot.computeIfPresent(new Slot(runner.task()), (slot, runners) -> {
            runners.remove(runner);
            return runners.isEmpty() ? null : runners;
        });
    }

    /** The runners in the slot of the task, its own included. */
    List<TaskRunner> of(Task task) {
        return List.copyOf(bySlot.getOrDefault(new Slot(task), List.of()));
    }
}
