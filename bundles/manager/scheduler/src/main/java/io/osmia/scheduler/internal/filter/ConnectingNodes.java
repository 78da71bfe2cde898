package io.osmia.scheduler.internal.filter;

import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.TentativePlacement;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The active nodes of one round that have not connected to this leader yet. Used by one thread at a time. */
public final class ConnectingNodes {

    private final TentativePlacement tentative;
    /** Null until they are needed. */
    private @Nullable List<NodeState> nodes;

    public ConnectingNodes(TentativePlacement tentative) {
        this.tentative = tentative;
    }

    /** The host name of one that would pass if it were connected. */
    public Optional<String> passing(Pipeline pipeline) {
        return nodes().stream().filter(pipeline::passesOnceReady).findFirst().map(node -> node.facts().hostname());
    }

    public boolean isEmpty() {
        return nodes().isEmpty();
    }

    private List<NodeState> nodes() {
        if (nodes == null) {
            nodes = tentative.nodes().stream().filter(node -> !node.ready() && isConnecting(node.node())).toList();
        }
        return nodes;
    }

    private static boolean isConnecting(Node node) {
        return node.getStatus().getState() == NodeStatus.State.UNKNOWN && node.hasDescription()
                && node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE;
    }
}
