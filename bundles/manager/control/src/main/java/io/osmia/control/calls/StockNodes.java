package io.osmia.control.calls;

import io.osmia.control.Refusal;
import io.osmia.roles.Membership;
import io.osmia.store.Table;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import java.time.Duration;

/**
 * Nodes that run SwarmKit, such as Docker Engines in swarm mode. They can be workers, but not managers, because their
 * raft protocol differs.
 */
public final class StockNodes {

    private static final Duration JOINING = Duration.ofMinutes(5);

    private final StoreAccess store;
    private final Membership membership;
    private final NodeRemoval removal;

    /** @param clusterId id of the cluster object */
    public StockNodes(StoreAccess store, Membership membership, String clusterId) {
        this.store = store;
        this.membership = membership;
        this.removal = new NodeRemoval(store, clusterId);
    }

    /** The refusal to promote a SwarmKit node. */
    static Refusal promotion(Node node) {
        return Refusal.precondition("node " + node.getId() + " (" + node.getDescription().getHostname()
                + ") runs SwarmKit, version " + node.getDescription().getEngine().getEngineVersion()
                + ", and can only be a worker here; managers must run Osmia: promote one, or join one with the token"
                + " of 'osmia cluster join-token manager'");
    }

    /**
     * The node's agent may have connected before the request to join raft, so the node may have a description and
     * tasks.
     */
    private boolean hasJustJoined(Node node) {
        return node.getDescription().getHostname().isEmpty()
                || Times.of(node.getMeta().getCreatedAt()).plus(JOINING).isAfter(store.clock().now());
    }

    /**
     * Refuses SwarmKit's request to join as a manager. Deletes the node object if the node has just joined, and
     * otherwise makes the node a worker again.
     *
     * @param nodeId the caller
     * @return the refusal to send
     */
    public Refusal refuse(String nodeId) {
        store.write(tx -> {
            Node node = tx.get(Table.NODES, nodeId);
            if (node == null || membership.members().stream().anyMatch(member -> member.nodeId().equals(nodeId))) {
                return nodeId;
            }
            if (hasJustJoined(node)) {
                removal.carryOut(tx, node);
            } else if (node.getSpec().getDesiredRole() == NodeRole.MANAGER) {
                tx.update(Table.NODES, node.toBuilder()
                        .setSpec(node.getSpec().toBuilder().setDesiredRole(NodeRole.WORKER))
                        .build());
            }
            return nodeId;
        });
        return Refusal
                .precondition("the managers of this cluster run Osmia, so a SwarmKit node cannot be a manager: join"
                        + " as a worker, with the token that 'osmia cluster join-token worker' prints");
    }
}
