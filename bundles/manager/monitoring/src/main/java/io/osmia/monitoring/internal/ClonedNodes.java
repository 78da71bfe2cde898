package io.osmia.monitoring.internal;

import io.osmia.api.notification.Problem;
import io.osmia.model.NodeMachine;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports the clones that the dispatcher has stored (rule 6.4.9). */
final class ClonedNodes {

    /** Problem: a second machine runs with a copy of a node's state directory. */
    private static final String NODE_CLONED = "node-cloned";

    private ClonedNodes() {}

    static Optional<Problem> problem(Node node) {
        List<NodeMachine> clones = NodeMachine.clones(node);
        if (clones.isEmpty()) {
            return Optional.empty();
        }
        Problem problem = Problem.warning(NODE_CLONED, "node", node.getId(), node.getDescription().getHostname(),
                "The node is " + NodeMachine.of(node) + ". A clone of this machine gets no tasks: "
                        + clones.stream().map(NodeMachine::toString).collect(Collectors.joining(", ")) + ".");
        if (node.getStatus().getState() == NodeStatus.State.DOWN) {
            return Optional.of(problem.next(
                    "Start the original. If it is lost, let the clone take over with its older data.",
                    "osmia node update " + node.getId() + " --label-add " + NodeMachine.SUCCESSOR + "="
                            + clones.getFirst().address()));
        }
        return Optional.of(problem.next("Switch the clone off, or make it leave and join as a new node.",
                "osmia node inspect " + node.getId()));
    }
}
