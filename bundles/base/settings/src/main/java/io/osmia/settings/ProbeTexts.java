package io.osmia.settings;

import io.osmia.model.TaskFacts;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.swarmkit.Task;
import java.util.List;

/** The results of a task's probes, as lists show them. */
public final class ProbeTexts {
    /** The result of {@link #ready} for a task that passes its probe. */
    public static final String YES = "yes";

    private ProbeTexts() {}

    /** "yes", "no" or "unknown". Empty for a task that has no readiness probe, or is not meant to run. */
    public static String ready(Task task, TaskCondition condition) {
        if (ProbeLabels.readiness(task.getSpec()).isEmpty() || !TaskFacts.isWanted(task)) {
            return "";
        }
        return switch (condition) {
            case READY, STANDBY, UNCONFIRMED, EVICTED -> YES;
            case KEPT, KEPT_IDLE, LOST -> ConditionRules.reported(task).getsTraffic() ? "unknown" : "no";
            case WAITING, STARTING, UNREADY, WITHDRAWN, STOPPING, ENDED -> "no";
        };
    }

    /** The roles that the task is known to have now. */
    public static List<String> roles(Task task, TaskCondition condition) {
        return condition.isWorking() ? ProbeResults.of(task.getStatus()).roles() : List.of();
    }
}
