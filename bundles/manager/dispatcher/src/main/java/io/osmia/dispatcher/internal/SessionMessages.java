package io.osmia.dispatcher.internal;

import io.osmia.roles.Membership;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Peer;
import io.osmia.wire.swarmkit.SessionMessage;
import io.osmia.wire.swarmkit.WeightedPeer;
import java.util.List;
import java.util.Optional;

/** The content that all session messages have in common (rule 6.4.5). Used by the dispatcher's loop only. */
public final class SessionMessages {

    private static final int WEIGHT = 10;

    private final String clusterId;
    private final Membership membership;
    private List<WeightedPeer> managers;

    public SessionMessages(String clusterId, Membership membership) {
        this.clusterId = clusterId;
        this.membership = membership;
        this.managers = read();
    }

    /** Reads the list of managers again. */
    void managersChanged() {
        managers = read();
    }

    private List<WeightedPeer> read() {
        return membership.members().stream()
                .map(member -> WeightedPeer.newBuilder()
                        .setPeer(Peer.newBuilder().setNodeId(member.nodeId()).setAddr(member.address()))
                        .setWeight(WEIGHT)
                        .build())
                .toList();
    }

    /** The advertised address of a manager; empty for a worker. */
    Optional<String> address(String nodeId) {
        return managers.stream().map(WeightedPeer::getPeer).filter(peer -> peer.getNodeId().equals(nodeId))
                .map(Peer::getAddr).findFirst();
    }

    SessionMessage message(View view, String nodeId, String sessionId) {
        SessionMessage.Builder message =
                SessionMessage.newBuilder().setSessionId(sessionId).addAllManagers(managers);
        Node node = view.get(Table.NODES, nodeId);
        if (node != null) {
            // Osmia's nodes get their networks from another stream. A stock engine would create these networks without
            // a connection to the other nodes.
            message.setNode(node.toBuilder().clearAttachments());
        }
        Cluster cluster = view.get(Table.CLUSTERS, clusterId);
        if (cluster != null) {
            message.addAllNetworkBootstrapKeys(cluster.getNetworkBootstrapKeysList());
            message.setRootCA(cluster.getRootCa().getCaCert());
        }
        return message.build();
    }
}
