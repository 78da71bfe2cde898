package io.osmia.scheduler.internal.placement;

import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.wire.swarmkit.Task;

/**
 * A task that found its node.
 *
 * @param task as it will be stored
 * @param nodeVersion version of the node when it was chosen
 */
public record Placed(Task task, long nodeVersion) {

    public static Placed of(Task task, NodeState node) {
        return new Placed(task, node.version());
    }
}
