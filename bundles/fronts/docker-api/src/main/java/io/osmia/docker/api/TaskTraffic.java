package io.osmia.docker.api;

import io.osmia.client.TaskWithCondition;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.StagingLabels;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Hides the addresses of tasks that run but should get no traffic, since proxies find their backends in the list of
 * tasks (rule 5.9).
 *
 * @param served ids of the services with a working task
 * @param withoutBusyTasks ids of the services whose busy tasks get no traffic
 */
record TaskTraffic(Set<String> served, Set<String> withoutBusyTasks) {
    static TaskTraffic of(List<TaskWithCondition> tasks) {
        // In a blue-green update, the condition of an unready task does not tell whether its set gets traffic.
        return new TaskTraffic(services(tasks, listed -> listed.condition().isWorking()),
                services(tasks, listed -> listed.condition().isUp()
                        || StagingLabels.isBlueGreen(listed.task().getServiceAnnotations())));
    }

    private static Set<String> services(List<TaskWithCondition> tasks, Predicate<TaskWithCondition> withSuchATask) {
        return tasks.stream().filter(withSuchATask).map(listed -> listed.task().getServiceId())
                .collect(Collectors.toSet());
    }

    Task shown(TaskWithCondition listed) {
        Task task = listed.task();
        boolean hasAddresses = switch (listed.condition()) {
            case READY, UNCONFIRMED, EVICTED -> true;
            // Docker lists these with addresses, and proxies skip them by their state.
            case WAITING, STARTING, ENDED -> true;
            // A proxy does not learn whether the machine answers, so this task is the last resort.
            case KEPT -> !served.contains(task.getServiceId());
            case UNREADY ->
                ConditionRules.isBusy(task, listed.condition()) && !withoutBusyTasks.contains(task.getServiceId());
            case STANDBY, KEPT_IDLE, LOST, WITHDRAWN, STOPPING -> false;
        };
        return hasAddresses ? task : task.toBuilder().clearNetworks().build();
    }
}
