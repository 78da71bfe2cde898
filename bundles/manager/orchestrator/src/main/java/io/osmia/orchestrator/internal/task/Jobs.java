package io.osmia.orchestrator.internal.task;

import io.osmia.orchestrator.JobIteration;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;

/** How jobs and their tasks differ from other services (rule 3.3.1). */
public final class Jobs {

    private Jobs() {}

    public static boolean is(Service service) {
        return JobIteration.isJob(service.getSpec());
    }

    /** Whether the task belongs to the present iteration of its job. */
    public static boolean current(Service job, Task task) {
        return task.getJobIteration().getIndex() == job.getJobStatus().getJobIteration().getIndex();
    }

    /** The desired state of the service's tasks that are to run. */
    public static TaskState goal(Service service) {
        return is(service) ? TaskState.COMPLETE : TaskState.RUNNING;
    }

    /** The desired state of this task once it is to run. */
    public static TaskState goal(Task task) {
        return task.hasJobIteration() ? TaskState.COMPLETE : TaskState.RUNNING;
    }
}
