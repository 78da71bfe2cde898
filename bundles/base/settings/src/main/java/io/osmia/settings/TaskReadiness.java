package io.osmia.settings;

import io.osmia.wire.ProbeResults;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;

/** Whether tasks pass their readiness probe. */
public final class TaskReadiness {

    private TaskReadiness() {}

    /** Whether the task's status is RUNNING, and it passes its probe or has none. Its node may be DOWN, and it may have been told to stop. */
    public static boolean passes(Task task) {
        return task.getStatus().getState() == TaskState.RUNNING
                && (ProbeResults.isReady(task.getStatus()) || !isProbed(task));
    }

    /** Whether a slot loses no readiness when the successor replaces the other task. */
    public static boolean isAsReady(Task successor, Task replaced) {
        return passes(successor) || !passes(replaced);
    }

    public static boolean isProbed(Task task) {
        return ProbeLabels.readiness(task.getSpec()).isPresent();
    }
}
