package io.osmia.overview.internal;

import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The tasks of a service or node, kept in order so that a window costs no sorting. Not thread-safe. */
final class TaskList {

    /** One of the ids is empty. */
    record Key(String serviceId, String nodeId, boolean history) {

        boolean selects(Task task) {
            boolean owned =
                    serviceId.isEmpty() ? task.getNodeId().equals(nodeId) : task.getServiceId().equals(serviceId);
            return owned && !task.getServiceId().isEmpty() && (history || TaskFacts.isWanted(task));
        }
    }

    private final Key key;
    private final List<Task> tasks;

    TaskList(Key key, View view) {
        this.key = key;
        this.tasks =
                view.find(Table.TASKS, key.serviceId().isEmpty() ? By.node(key.nodeId()) : By.service(key.serviceId()))
                        .stream()
                        .filter(key::selects)
                        .sorted(TaskFacts.BY_SLOT)
                        .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Either task may be null, for a creation or a removal. */
    void replace(@Nullable Task former, @Nullable Task task) {
        int at = former != null && key.selects(former) ? Collections.binarySearch(tasks, former, TaskFacts.BY_SLOT)
                : -1;
        boolean stays = task != null && key.selects(task);
        if (at >= 0 && stays && TaskFacts.BY_SLOT.compare(former, task) == 0) {
            tasks.set(at, task);
            return;
        }
        if (at >= 0) {
            tasks.remove(at);
        }
        if (stays) {
            tasks.add(-Collections.binarySearch(tasks, task, TaskFacts.BY_SLOT) - 1, task);
        }
    }

    int size() {
        return tasks.size();
    }

    List<Task> window(long offset, int limit) {
        return tasks.subList((int) Math.min(offset, size()), (int) Math.min(offset + limit, size()));
    }
}
