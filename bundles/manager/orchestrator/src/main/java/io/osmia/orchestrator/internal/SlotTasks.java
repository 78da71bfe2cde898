package io.osmia.orchestrator.internal;

import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The tasks of a service, by slot or node. */
final class SlotTasks {

    private SlotTasks() {}

    /** All tasks of the service by slot, including ended ones. */
    static SortedMap<SlotKey, List<Task>> of(View view, Service service) {
        SortedMap<SlotKey, List<Task>> slots = new TreeMap<>();
        for (Task task : view.find(Table.TASKS, By.service(service.getId()))) {
            slots.computeIfAbsent(SlotKey.of(service, task), k -> new ArrayList<>()).add(task);
        }
        return slots;
    }

    /** The tasks of one slot, found by an index instead of a scan of the service. */
    static List<Task> tasks(View view, SlotKey key) {
        if (key.slot() != 0 || key.node().isEmpty()) {
            return view.find(Table.TASKS, By.slot(key.service(), key.slot()));
        }
        return view.find(Table.TASKS, By.node(key.node())).stream()
                .filter(t -> t.getServiceId().equals(key.service()))
                .toList();
    }

    /** The tasks of a slot that may still run, including those that were told to stop. */
    static List<Task> alive(View view, SlotKey key) {
        return tasks(view, key).stream().filter(task -> !TaskStates.stopped(view, task)).toList();
    }

    private static boolean isRolledBack(Service service) {
        return service.getUpdateStatus().getState() == UpdateStatus.UpdateState.ROLLBACK_STARTED;
    }

    private static Instant began(Service service) {
        return Times.of(service.getUpdateStatus().getStartedAt());
    }

    /**
     * Whether the key is that of a global service on a paused node. Its task is not updated, since a new one could not
     * start there.
     */
    static boolean onPausedNode(View view, SlotKey key) {
        Node node = key.node().isEmpty() ? null : view.get(Table.NODES, key.node());
        return node != null && TaskStates.paused(node);
    }

    /**
     * The current tasks of a slot: those meant to run, or else the newest one if its restart policy does not restart
     * it, so that it is only replaced when the spec changes (rule 3.1.1). Empty when the slot is dead. A slot that was
     * scaled away is dead whatever its policy says, and so is an ended one from before the start of a rollback.
     */
    static Optional<Slot> updatable(SlotKey key, List<Task> tasks, Service service, RestartRules rules) {
        List<Task> runnable = tasks.stream().filter(TaskStates::runnable).toList();
        if (!runnable.isEmpty()) {
            return Optional.of(new Slot(key, runnable));
        }
        return tasks.stream()
                .max(TaskStates.BY_CREATION)
                .filter(t -> !isRolledBack(service) || !TaskStates.created(t).isBefore(began(service)))
                .filter(t -> !TaskStates.desires(t, TaskState.REMOVE) && !rules.wants(service, t))
                .map(t -> new Slot(key, List.of(t)));
    }
}
