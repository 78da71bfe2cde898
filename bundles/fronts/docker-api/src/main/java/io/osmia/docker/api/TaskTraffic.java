package io.osmia.docker.api;

import io.osmia.client.TaskWithCondition;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Hides the addresses of tasks that run but should get no traffic, since proxies find their backends in the list of
 * tasks (rule 5.9).
 *
 * @param served ids of the services with a working task
 */
record TaskTraffic(Set<String> served) {
    static TaskTraffic of(List<TaskWithCondition> tasks) {
        return new TaskTraffic(tasks.stream().filter(listed -> listed.condition().isWorking())
                .map(listed -> listed.task().getServiceId()).collect(Collectors.toSet()));
    }

    Task shown(TaskWithCondition listed) {
        Task task = listed.task();
        boolean hasAddresses = switch (listed.condition()) {
            case READY, UNCONFIRMED, EVICTED -> true;
            // Docker lists these with addresses, and proxies skip them by their state.
            case WAITING, STARTING, ENDED -> true;
            // A proxy does not learn whether the machine answers, so this task is the last resort.
            case KEPT -> !served.contains(task.getServiceId());
            case UNREADY, STANDBY, KEPT_IDLE, LOST, WITHDRAWN, STOPPING -> false;
        };
        return hasAddresses ? task : task.toBuilder().clearNetworks().build();
    }
}
