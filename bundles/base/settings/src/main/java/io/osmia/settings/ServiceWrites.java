package io.osmia.settings;

import io.osmia.wire.osmia.DeployedService;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The writes of a deployment, as clients and the leader read and order them. */
public final class ServiceWrites {

    private ServiceWrites() {}

    public static String name(ServiceWrite write) {
        return (write.hasAfter() ? write.getAfter() : write.getBefore()).getAnnotations().getName();
    }

    public static DeployedService.Action action(ServiceWrite write) {
        if (!write.hasBefore()) {
            return DeployedService.Action.CREATE;
        }
        return write.hasAfter() ? DeployedService.Action.UPDATE : DeployedService.Action.REMOVE;
    }

    /** Whether the update gives up a port or a route. */
    public static boolean releases(ServiceSpec former, ServiceSpec spec) {
        return !spec.getEndpoint().getPortsList().containsAll(former.getEndpoint().getPortsList())
                || !RouteLabels.of(spec).containsAll(RouteLabels.of(former));
    }

    /**
     * The order of a rollback: the writes that free ports, those that end held updates, and the others in start order. Otherwise a
     * restored job could complete first, and release the update that its failure has held back.
     *
     * @param wanted the specs of the stack after the rollback
     * @param tasks gives the tasks for the name of a service
     */
    public static Comparator<ServiceWrite> rollbackOrder(List<ServiceWrite> writes, List<ServiceSpec> wanted,
            Function<String, List<Task>> tasks) {
        Map<String, Integer> order = new HashMap<>();
        for (List<String> wave : StartOrder.waves(wanted)) {
            int earlier = order.size();
            wave.forEach(name -> order.put(name, earlier));
        }
        writes.stream().filter(write -> endsHeldUpdate(write, tasks)).forEach(write -> order.put(name(write), -1));
        return Comparator
                .comparing((ServiceWrite write) -> write.hasAfter() && !releases(write.getBefore(), write.getAfter()))
                .thenComparing(write -> order.getOrDefault(name(write), Integer.MIN_VALUE));
    }

    /** Whether a service with dependencies returns to the container that all its tasks still run. */
    private static boolean endsHeldUpdate(ServiceWrite write, Function<String, List<Task>> tasks) {
        if (!write.hasAfter() || ServiceSettings.DEPENDS_ON.of(write.getBefore()).isEmpty()
                || !ServiceSettings.DEPENDS_ON.of(write.getBefore())
                        .containsAll(ServiceSettings.DEPENDS_ON.of(write.getAfter()))) {
            return false;
        }
        return tasks.apply(name(write)).stream().filter(task -> task.getDesiredState() == TaskState.RUNNING)
                .map(task -> container(task.getSpec())).distinct().toList()
                .equals(List.of(container(write.getAfter().getTask())));
    }

    private static ContainerSpec container(TaskSpec task) {
        return task.getContainer().toBuilder().clearPullOptions().build();
    }
}
