package io.osmia.shell.internal.service;

import io.osmia.model.RunningTasks;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.TaskRoles;
import io.osmia.wire.swarmkit.ListServiceStatusesRequest;
import io.osmia.wire.swarmkit.ListServiceStatusesResponse.ServiceStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The numbers for the column Replicas (rule 10.3.8).
 *
 * @param running by service id, the running tasks that get traffic, on nodes that are not down
 * @param statuses by service id, the manager's counts for jobs and global services
 */
record RunningCounts(Map<String, Integer> running, Map<String, ServiceStatus> statuses, TaskRoles roles) {

    /** @param tasks at least all tasks of the services */
    static RunningCounts ask(NodeConnection session, List<Service> services, List<Task> tasks) {
        TaskRoles roles = TaskRoles.ask(session, services.stream().map(service -> service.getSpec().getAnnotations()));
        Map<String, Integer> running = new TreeMap<>();
        for (Task task : RunningTasks.among(tasks, session.client().nodes().list())) {
            if (roles.of(task).getsTraffic()) {
                running.merge(task.getServiceId(), 1, Integer::sum);
            }
        }
        return new RunningCounts(running, statuses(session, services), roles);
    }

    private static Map<String, ServiceStatus> statuses(NodeConnection session, List<Service> services) {
        List<String> ids = services.stream()
                .filter(service -> !service.getSpec().hasReplicated())
                .map(Service::getId)
                .toList();
        if (ids.isEmpty()) {
            return Map.of();
        }
        ListServiceStatusesRequest request =
                ListServiceStatusesRequest.newBuilder().addAllServices(ids).build();
        return session.control().listServiceStatuses(request).getStatusesList().stream()
                .collect(Collectors.toMap(ServiceStatus::getServiceId, status -> status));
    }

    /** {@code running/wanted}; for jobs also how many tasks have completed. */
    String replicas(Service service) {
        return switch (service.getSpec().getModeCase()) {
            case REPLICATED -> running.getOrDefault(service.getId(), 0) + "/"
                    + Long.toUnsignedString(service.getSpec().getReplicated().getReplicas());
            case GLOBAL ->
                "global (" + running.getOrDefault(service.getId(), 0) + "/" + status(service).getDesiredTasks() + ")";
            case REPLICATED_JOB -> job(service, service.getSpec().getReplicatedJob().getTotalCompletions());
            case GLOBAL_JOB -> job(service, status(service).getDesiredTasks() + status(service).getCompletedTasks());
            case MODE_NOT_SET -> "";
        };
    }

    private String job(Service service, long total) {
        return running.getOrDefault(service.getId(), 0) + "/" + status(service).getDesiredTasks() + " ("
                + status(service).getCompletedTasks() + "/" + total + " completed)";
    }

    private ServiceStatus status(Service service) {
        return statuses.getOrDefault(service.getId(), ServiceStatus.getDefaultInstance());
    }
}
