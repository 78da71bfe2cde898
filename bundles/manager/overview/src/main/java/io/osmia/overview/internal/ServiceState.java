package io.osmia.overview.internal;

import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.TaskCounts;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The one word that all fronts show for a service. */
final class ServiceState {

    /** Codes of problems with their words; the first that a service has decides. */
    private static final List<Map.Entry<String, String>> WORDS = List.of(
            Map.entry(ServiceProblems.UPDATE_PAUSED, "paused"),
            Map.entry(ServiceProblems.UPDATE_BLOCKED, "blocked"),
            Map.entry(ServiceProblems.JOB_FAILED, "failed"),
            Map.entry(ServiceProblems.RUN_FAILED, "failed"),
            Map.entry(ServiceProblems.TASKS_FAILING, "failing"),
            Map.entry(ServiceProblems.TASKS_WAITING, "waiting"),
            Map.entry(ReadinessProblems.TASKS_UNREADY, "unready"),
            Map.entry(ServiceProblems.TASKS_LOST, "lost"),
            Map.entry(ReadinessProblems.STOP_BLOCKED, "blocked"),
            Map.entry(ServiceProblems.TASKS_UNOBSERVED, "unobserved"),
            Map.entry(ServiceProblems.TASKS_MISSING, "missing"),
            Map.entry(ServiceProblems.RUN_OVERDUE, "overdue"),
            Map.entry(ServiceProblems.ROLLED_BACK, "rolled-back"),
            Map.entry(ServiceProblems.UPDATE_UNPROMOTED, "unpromoted"));

    private ServiceState() {}

    /** @param codes of the service's problems, also the acknowledged ones */
    static String of(Service service, TaskCounts tasks, Set<String> codes) {
        if (!codes.isEmpty()) {
            return WORDS.stream().filter(word -> codes.contains(word.getKey())).map(Map.Entry::getValue).findFirst()
                    .orElse("degraded");
        }
        return switch (service.getUpdateStatus().getState()) {
            case ROLLBACK_STARTED -> "rolling-back";
            case UPDATING -> switch (UpdateCodes.of(service.getUpdateStatus())) {
                case PROMOTABLE -> "unpromoted";
                case REBALANCING -> "rebalancing";
                default -> "updating";
            };
            default -> ofTasks(tasks);
        };
    }

    private static String ofTasks(TaskCounts tasks) {
        if (tasks.getWaiting() + tasks.getStarting() > 0) {
            return "starting";
        }
        if (tasks.getRunning() > 0) {
            return tasks.getUnready() == tasks.getRunning() ? "unready" : "running";
        }
        return tasks.getCompleted() > 0 ? "completed" : "idle";
    }
}
