package io.osmia.scheduler;

import io.osmia.store.View;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.SortedMap;

/**
 * Runs the scheduler's filters (rule 4.3) for one task and collects their reasons. An OSGi service on every manager; thread-safe.
 * Calls plugins, so it must not be used within a transaction. A plugin that blocks delays one call by 2 s and is then disabled.
 */
public interface TaskObjections {

    /**
     * The objections of all filters, in the order of the filters, for each node of the view. The task's own reservations, ports
     * and volumes count as free.
     *
     * @return by node id; an empty list for a node that can take the task
     */
    SortedMap<String, List<Objection>> byNode(View view, Task task);
}
