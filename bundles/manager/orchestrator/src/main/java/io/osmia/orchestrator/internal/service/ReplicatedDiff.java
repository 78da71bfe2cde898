package io.osmia.orchestrator.internal.service;

import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.start.RestartRules;
import io.osmia.orchestrator.internal.task.Slot;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.orchestrator.internal.task.TaskDiff;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Computes the slots to create and to remove for a replicated service (rule 3.1.3). */
public final class ReplicatedDiff {

    private final View view;
    private final Service service;
    private final List<Slot> live = new ArrayList<>();
    private final SortedMap<SlotKey, List<Task>> dead = new TreeMap<>();
    private final List<String> remove = new ArrayList<>();
    private final List<String> reap = new ArrayList<>();

    private ReplicatedDiff(View view, Service service) {
        this.view = view;
        this.service = service;
        SlotTasks.of(view, service)
                .forEach((key, all) -> RestartRules.updatable(key, all, service)
                        .ifPresentOrElse(live::add, () -> dead.put(key, all)));
    }

    /** @param most upper limit of slots, since an earlier version may have stored a service with more replicas */
    public static TaskDiff of(View view, Service service, long most) {
        return new ReplicatedDiff(view, service).diff(most);
    }

    private TaskDiff diff(long most) {
        long wanted = service.getSpec().getReplicated().getReplicas();
        if (Long.compareUnsigned(wanted, live.size()) < 0) {
            return shrink((int) wanted);
        }
        long within = Long.compareUnsigned(wanted, most) < 0 ? wanted : most;
        List<SlotKey> create = free(within - live.size());
        create.forEach(dead::remove);
        clearDead();
        return new TaskDiff(create, List.of(), remove, reap, live);
    }

    /**
     * Removes surplus slots, the least wanted first. If this diff is dropped half-way, the next diff then keeps the
     * same slots.
     */
    private TaskDiff shrink(int wanted) {
        List<Slot> order = DataScheduling.hasIdentities(view, service) ? live
                : ScaleDown.order(view, live);
        clearDead();
        for (Slot slot : order.subList(wanted, order.size()).reversed()) {
            SlotTasks.tasks(view, slot.key()).forEach(this::remove);
        }
        return new TaskDiff(List.of(), List.of(), remove, reap, order.subList(0, wanted));
    }

    /** The lowest slot numbers that no live slot has. If a dead slot is used again, its tasks stay as history. */
    private List<SlotKey> free(long missing) {
        List<SlotKey> free = new ArrayList<>();
        int next = 0;
        for (long slot = 1; free.size() < missing; slot++) {
            while (next < live.size() && live.get(next).key().slot() < slot) {
                next++;
            }
            if (next == live.size() || live.get(next).key().slot() != slot) {
                free.add(SlotKey.replica(service.getId(), slot));
            }
        }
        return free;
    }

    /**
     * Clears the dead slots. Ended tasks are deleted at once; tasks that may still run are stopped first (rule 3.7.4).
     */
    private void clearDead() {
        for (List<Task> remains : dead.values()) {
            for (Task task : remains) {
                if (TaskStates.reapable(task)) {
                    reap.add(task.getId());
                } else {
                    remove(task);
                }
            }
        }
    }

    private void remove(Task task) {
        if (!TaskStates.desires(task, TaskState.REMOVE)) {
            remove.add(task.getId());
        }
    }
}
