package io.osmia.roles;

import io.osmia.wire.osmia.TaskUsage;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Measures tasks on any node. Registered on the leader. */
public interface ClusterUsage {

    /**
     * Asks the nodes of the tasks, and waits at most ten seconds for them.
     *
     * @param fresh ids of the tasks whose average of processor time begins now instead of at their last measurement
     * @return an entry for each task, by its id: figures or a problem
     */
    Map<String, TaskUsage> measure(List<Task> tasks, Set<String> fresh);
}
