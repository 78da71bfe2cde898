package io.osmia.orchestrator.internal.task;

import io.osmia.orchestrator.TaskStates;
import io.osmia.scheduler.PlacementRules;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import org.jspecify.annotations.Nullable;

/** The nodes of a global service or job. */
public final class GlobalNodes {

    private GlobalNodes() {}

    /** Whether a task of the service may start on the node. */
    public static boolean takesTask(@Nullable Node node, Service service, PlacementCheck placement) {
        return node != null && !TaskStates.paused(node) && suits(node, service, placement);
    }

    /** Whether the node has a slot of the service. A paused one only keeps its task. */
    public static boolean suits(@Nullable Node node, Service service, PlacementCheck placement) {
        return node != null && !TaskStates.invalid(node)
                && placement.check(service.getSpec().getTask().getPlacement(), node) == PlacementRules.Match.YES;
    }
}
