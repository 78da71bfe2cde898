package io.osmia.control.calls;

import io.osmia.model.RunningTasks;
import io.osmia.model.TaskRole;
import io.osmia.orchestrator.JobIteration;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.ListServiceStatusesResponse.ServiceStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;

/** Counts the tasks of services in one state of the store (rule 1.4.21). */
final class ServiceStatuses {

    private final View view;

    ServiceStatuses(View view) {
        this.view = view;
    }

    /** Also returns a status for a service that does not exist. */
    ServiceStatus of(String serviceId) {
        ServiceStatus.Builder status = ServiceStatus.newBuilder().setServiceId(serviceId);
        Service service = view.get(Table.SERVICES, serviceId);
        return service == null ? status.build() : counted(status, service);
    }

    private ServiceStatus counted(ServiceStatus.Builder status, Service service) {
        boolean job = JobIteration.isJob(service.getSpec());
        StagedUpdate staged = RecordKind.STAGED_UPDATE.get(view, service.getId());
        List<Task> tasks = view.find(Table.TASKS, By.service(service.getId())).stream()
                .filter(task -> TaskRole.of(staged, task).getsTraffic())
                .filter(task -> !job || isCurrent(task, service))
                .toList();
        if (job) {
            status.setCompletedTasks(completed(tasks, service.getSpec().hasGlobalJob()));
        }
        return status.setDesiredTasks(desired(service, tasks))
                .setRunningTasks(tasks.stream().filter(RunningTasks::includes).count())
                .build();
    }

    private static long desired(Service service, List<Task> tasks) {
        return switch (service.getSpec().getModeCase()) {
            case REPLICATED -> service.getSpec().getReplicated().getReplicas();
            case REPLICATED_JOB -> service.getSpec().getReplicatedJob().getMaxConcurrent();
            case GLOBAL, GLOBAL_JOB -> tasks.stream().filter(ServiceStatuses::isWanted).count();
            case MODE_NOT_SET -> 0;
        };
    }

    private static boolean isWanted(Task task) {
        return task.getDesiredState() == TaskState.RUNNING
                || (task.getDesiredState() == TaskState.COMPLETE
                        && task.getStatus().getState() != TaskState.COMPLETE);
    }

    /** Counts each slot or node once, because a task on a lost node may complete in addition to its replacement. */
    private static long completed(List<Task> tasks, boolean global) {
        return tasks.stream()
                .filter(task -> task.getStatus().getState() == TaskState.COMPLETE)
                .map(task -> global ? task.getNodeId() : Long.toUnsignedString(task.getSlot()))
                .distinct()
                .count();
    }

    private static boolean isCurrent(Task task, Service service) {
        return task.getJobIteration().getIndex() == service.getJobStatus().getJobIteration().getIndex();
    }
}
