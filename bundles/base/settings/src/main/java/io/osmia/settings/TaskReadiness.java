package io.osmia.settings;

import io.osmia.model.TaskFacts;
import io.osmia.wire.Interruptions;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;

/** Whether tasks pass their readiness probe. */
public final class TaskReadiness {

    /** The {@link #word} of a task that gets connections. */
    public static final String READY = "yes";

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

    /** "yes", "no" or "unknown", as users see it. Empty for a task that has no readiness probe, or is not meant to run. */
    public static String word(Task task, boolean nodeDown) {
        if (!isProbed(task) || !TaskFacts.isWanted(task)) {
            return "";
        }
        if (!passes(task) || Interruptions.isWithdrawn(task.getStatus())) {
            return "no";
        }
        return nodeDown ? "unknown" : READY;
    }

    /** The roles that the task is known to have now. */
    public static List<String> roles(Task task, boolean nodeDown) {
        return TaskFacts.isRunning(task) && !nodeDown ? ProbeResults.of(task.getStatus()).roles() : List.of();
    }
}
