package io.osmia.orchestrator.internal.task;

import io.osmia.wire.swarmkit.Task;
import java.util.List;

/** One replica of a service with its current tasks, ordered by id. It has several during a replacement (rule 3.1.1). */
public record Slot(SlotKey key, List<Task> tasks) {

    public Slot {
        tasks = List.copyOf(tasks);
    }

    /** The node of the only task; empty when there is none or no single task. */
    public String node() {
        return tasks.size() == 1 ? tasks.getFirst().getNodeId() : "";
    }
}
