package io.osmia.shell.internal.cluster;

import io.osmia.client.NodeName;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.RaftMemberStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Queries about the managers among the nodes. */
final class ManagerNodes {

    private ManagerNodes() {}

    /** Lists the managers: the leader first, then by name. */
    static List<Node> ask(NodeConnection session) {
        return session.control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                .filter(Node::hasManagerStatus)
                .sorted(Comparator.comparing((Node node) -> !isLeader(node))
                        .thenComparing(NodeName::of)
                        .thenComparing(Node::getId))
                .toList();
    }

    /** The {@code HOST:PORT} of the first reachable manager. */
    static Optional<String> address(NodeConnection session) {
        return addresses(ask(session).stream().filter(ManagerNodes::isReachable).toList()).stream().findFirst();
    }

    static List<String> addresses(List<Node> managers) {
        return managers.stream()
                .map(node -> node.getManagerStatus().getAddr())
                .filter(address -> !address.isEmpty())
                .toList();
    }

    static boolean isLeader(Node node) {
        return node.getManagerStatus().getLeader();
    }

    static boolean isReachable(Node node) {
        return node.getManagerStatus().getReachability() == RaftMemberStatus.Reachability.REACHABLE;
    }
}
