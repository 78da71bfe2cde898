package io.osmia.orchestrator.internal.task;

import io.osmia.orchestrator.TaskStates;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The tasks of a service, by slot or node. */
public final class SlotTasks {

    private SlotTasks() {}

    /** All tasks of the service by slot, including ended ones. */
    public static SortedMap<SlotKey, List<Task>> of(View view, Service service) {
        SortedMap<SlotKey, List<Task>> slots = new TreeMap<>();
        for (Task task : view.find(Table.TASKS, By.service(service.getId()))) {
            slots.computeIfAbsent(SlotKey.of(service, task), k -> new ArrayList<>()).add(task);
        }
        return slots;
    }

    /** The tasks of one slot, found by an index instead of a scan of the service. */
    public static List<Task> tasks(View view, SlotKey key) {
        if (key.slot() != 0 || key.node().isEmpty()) {
            return view.find(Table.TASKS, By.slot(key.service(), key.slot()));
        }
        return view.find(Table.TASKS, By.node(key.node())).stream()
                .filter(t -> t.getServiceId().equals(key.service()))
                .toList();
    }

    /** The tasks of a slot that are meant to run. */
    public static List<Task> wanted(View view, SlotKey key) {
        return tasks(view, key).stream().filter(TaskStates::runnable).toList();
    }

    /** The tasks of a slot that may still run, including those that were told to stop. */
    public static List<Task> alive(View view, SlotKey key) {
        return tasks(view, key).stream().filter(task -> !TaskStates.stopped(view, task)).toList();
    }

    /**
     * Whether the key is that of a global service on a paused node. Its task is not updated, since a new one could not
     * start there.
     */
    public static boolean onPausedNode(View view, SlotKey key) {
        Node node = key.node().isEmpty() ? null : view.get(Table.NODES, key.node());
        return node != null && TaskStates.paused(node);
    }
}
