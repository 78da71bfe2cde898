package io.osmia.roles;

import io.osmia.wire.osmia.TaskUsage;
import io.osmia.wire.swarmkit.Task;
import java.util.Map;

/** Measures the tasks of this node. */
public interface NodeUsage {

    /** The counters of the running tasks, without averages. Takes at most a few seconds. */
    Map<Task, TaskUsage> counters() throws InterruptedException;
}
