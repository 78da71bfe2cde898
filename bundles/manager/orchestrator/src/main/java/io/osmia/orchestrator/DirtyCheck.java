package io.osmia.orchestrator;

import io.osmia.model.NodeSoftware;
import io.osmia.model.Rebalance;
import io.osmia.scheduler.PlacementRules;
import io.osmia.settings.DockerSocket;
import io.osmia.settings.EndpointSpecs;
import io.osmia.settings.RouteLabels;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Placement;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a task is outdated for its service (rule 3.5). Also answers {@code ListTasks.up_to_date} (rule
 * 1.3.9).
 */
public final class DirtyCheck {

    private final BiPredicate<Placement, Node> placement;

    /** @param placement whether a node satisfies the constraints of a placement (rule 3.10) */
    public DirtyCheck(BiPredicate<Placement, Node> placement) {
        this.placement = placement;
    }

    /** A constraint that cannot be evaluated is no reason to replace a task. */
    public static DirtyCheck of(PlacementRules rules) {
        return new DirtyCheck((wanted, node) -> rules.check(wanted, node) != PlacementRules.Match.NO);
    }

    /** Whether the constraints of the service allow a task to stay on the node. */
    public boolean allows(Service service, Node node) {
        return placement.test(service.getSpec().getTask().getPlacement(), node);
    }

    /**
     * Whether the task must be replaced.
     *
     * @param node the task's node; null when it has none or the node is gone
     */
    public boolean dirty(Service service, Task task, @Nullable Node node) {
        return dirtyOn(service, task, () -> node);
    }

    /** Like {@link #dirty}, but looks up the node only if the answer depends on it. */
    public boolean dirtyOn(Service service, Task task, Supplier<@Nullable Node> place) {
        if (Rebalance.moves(service, task)) {
            return true;
        }
        if (service.hasSpecVersion()
                && task.hasSpecVersion()
                && service.getSpecVersion().equals(task.getSpecVersion())) {
            return false;
        }
        if (DockerSocket.of(service.getSpec()) != DockerSocket.of(task)) {
            return true; // a label of the service decides the source of this mount
        }
        if (lacksPortAddresses(service.getSpec(), task, place)) {
            return true;
        }
        TaskSpec wanted = service.getSpec().getTask();
        TaskSpec actual = task.getSpec();
        if (onlyPlacementChanged(wanted, actual)) {
            @Nullable Node node = place.get();
            if (node != null && placement.test(wanted.getPlacement(), node)) {
                return false;
            }
        }
        if (pulled(task)) {
            wanted = withoutPullOptions(wanted);
            actual = withoutPullOptions(actual);
        }
        return !wanted.equals(actual) || endpointChanged(service, task);
    }

    private static boolean onlyPlacementChanged(TaskSpec wanted, TaskSpec actual) {
        return !wanted.getPlacement().equals(actual.getPlacement())
                && wanted.toBuilder()
                        .clearPlacement()
                        .build()
                        .equals(actual.toBuilder().clearPlacement().build());
    }

    /** Whether the task already has its image, so that changed pull options do not matter. */
    private static boolean pulled(Task task) {
        int observed = task.getStatus().getState().getNumber();
        return task.getSpec().hasContainer()
                && task.getDesiredState().getNumber() <= TaskState.RUNNING_VALUE
                && observed >= TaskState.READY_VALUE
                && observed <= TaskState.RUNNING_VALUE;
    }

    static TaskSpec withoutPullOptions(TaskSpec spec) {
        if (!spec.hasContainer() || !spec.getContainer().hasPullOptions()) {
            return spec;
        }
        ContainerSpec container =
                spec.getContainer().toBuilder().clearPullOptions().build();
        return spec.toBuilder().setContainer(container).build();
    }

    /** Whether the endpoint spec has changed. An absent spec equals an empty one. */
    private static boolean endpointChanged(Service service, Task task) {
        return task.hasEndpoint()
                && !EndpointSpecs.same(task.getEndpoint().getSpec(), service.getSpec().getEndpoint());
    }

    /** Addresses of ports in mode ingress change under a running task, unless its node is a stock worker, which cannot let such ports in. */
    private static boolean lacksPortAddresses(ServiceSpec spec, Task task, Supplier<@Nullable Node> place) {
        return !EndpointSpecs.sameByLabels(spec, task.getServiceAnnotations())
                || ((ServiceSettings.PORT_ADDRESSES.isSet(spec) || RouteLabels.needIngress(spec.getAnnotations()))
                        && place.get() instanceof Node node
                        && NodeSoftware.isStock(node));
    }
}
