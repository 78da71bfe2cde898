package io.osmia.settings;

import io.osmia.wire.KeptPortMarks;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;

/** Decides which spec gives a task its traffic (rule 5.18). */
public final class OutdatedTasks {

    private OutdatedTasks() {}

    /**
     * Whether the task gets traffic by a spec of its own, and not by that of its service. A task that no update replaces (rule 3.5) is
     * never outdated, since it would keep its ports for good.
     */
    public static boolean is(Service service, Task task) {
        if (!task.hasEndpoint() || (task.hasSpecVersion() && task.getSpecVersion().equals(service.getSpecVersion()))) {
            return false;
        }
        return !runs(service.getSpec(), task);
    }

    /** The spec of an outdated task. The previous one of the service is preferred, since it has the later changes of labels. */
    public static ServiceSpec spec(Service service, Task task) {
        return service.hasPreviousSpec() && runs(service.getPreviousSpec(), task) ? service.getPreviousSpec()
                : copiedSpec(task);
    }

    /** The ports in mode ingress of an outdated task. A rollback by an earlier release may have given its service other free numbers. */
    public static List<PortConfig> ports(Service service, Task task) {
        EndpointSpec own = task.getEndpoint().getSpec();
        List<PortConfig> ofService = KeptPorts.ingress(service.getEndpoint().getPortsList());
        if (EndpointSpecs.same(own, service.getEndpoint().getSpec())) {
            return ofService.stream().filter(port -> !KeptPortMarks.isMarked(port)).toList();
        }
        return task.getStatus().getState() == TaskState.NEW ? KeptPorts.numbered(own.getPortsList(), ofService)
                : KeptPorts.ingress(task.getEndpoint().getPortsList());
    }

    /** An update that changes the placement may leave a task running although it changes the ports too. */
    private static boolean runs(ServiceSpec spec, Task task) {
        if (!EndpointSpecs.sameByLabels(spec, task.getServiceAnnotations())
                || !workload(spec.getTask()).equals(workload(task.getSpec()))) {
            return false;
        }
        return !spec.getTask().getPlacement().equals(task.getSpec().getPlacement())
                || EndpointSpecs.same(spec.getEndpoint(), task.getEndpoint().getSpec());
    }

    private static TaskSpec workload(TaskSpec spec) {
        TaskSpec.Builder workload = spec.toBuilder().clearPlacement();
        if (spec.hasContainer()) {
            workload.getContainerBuilder().clearPullOptions();
        }
        return workload.build();
    }

    /** The spec of the service as the task has copied it. Labels that were changed later without an update are missing. */
    public static ServiceSpec copiedSpec(Task task) {
        return ServiceSpec.newBuilder().setAnnotations(task.getServiceAnnotations()).setTask(task.getSpec())
                .setEndpoint(task.getEndpoint().getSpec()).build();
    }
}
