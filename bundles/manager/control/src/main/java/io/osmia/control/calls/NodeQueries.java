package io.osmia.control.calls;

import io.osmia.control.Redaction;
import io.osmia.roles.Membership;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.GetNodeRequest;
import io.osmia.wire.swarmkit.GetNodeResponse;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListNodesResponse;
import io.osmia.wire.swarmkit.ManagerStatus;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.RaftMemberStatus.Reachability;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** Reads of nodes (rule 1.5). */
public final class NodeQueries {

    private final StoreAccess store;
    private final Membership membership;
    private final BooleanSupplier hasJustBegunToLead;

    /** @param hasJustBegunToLead whether the stored states are those of a former leader, which this one is about to reset */
    public NodeQueries(StoreAccess store, Membership membership, BooleanSupplier hasJustBegunToLead) {
        this.hasJustBegunToLead = hasJustBegunToLead;
        this.store = store;
        this.membership = membership;
    }

    public GetNodeResponse get(GetNodeRequest request) {
        Node node = currentState().apply(StoreAccess.existing(store.view(), Table.NODES, request.getNodeId()));
        return GetNodeResponse.newBuilder()
                .setNode(shown(store.scope().shown(node), membership.members()))
                .build();
    }

    /** Rule 1.5.2. */
    public ListNodesResponse list(ListNodesRequest request) {
        UnaryOperator<Node> currentState = currentState();
        ListNodesRequest.Filters filters = request.getFilters();
        List<Node> nodes = new Selection<>(Table.NODES, (Node node) -> node.getDescription().getHostname())
                .names(filters.getNamesList())
                .namePrefixes(filters.getNamePrefixesList())
                .idPrefixes(filters.getIdPrefixesList())
                .oneOf(filters.getRolesList(), NodeQueries::role, Node::getRole)
                .oneOf(filters.getMembershipsList(), NodeQueries::membership, node -> node.getSpec().getMembership())
                .labels(
                        filters.getLabelsMap(),
                        node -> node.getDescription().getEngine().getLabelsMap())
                .labels(
                        filters.getNodeLabelsMap(),
                        node -> node.getSpec().getAnnotations().getLabelsMap())
                .from(store.view());
        List<Membership.Member> members = membership.members();
        return ListNodesResponse.newBuilder()
                .addAllNodes(nodes.stream()
                        .map(currentState)
                        .map(store.scope()::shown)
                        .map(node -> shown(node, members))
                        .toList())
                .build();
    }

    /** After a restart of the cluster, a script must not take the stored READY for a connected node (rule 6.2.2). Call it before the read. */
    private UnaryOperator<Node> currentState() {
        boolean outdated = hasJustBegunToLead.getAsBoolean();
        return node -> outdated && node.getStatus().getState() == NodeStatus.State.READY
                ? node.toBuilder().setStatus(node.getStatus().toBuilder().setState(NodeStatus.State.UNKNOWN)).build()
                : node;
    }

    private static By role(NodeRole role) {
        return role == NodeRole.UNRECOGNIZED ? Selection.NOTHING : new By.Role(role);
    }

    private static By membership(NodeSpec.Membership membership) {
        return membership == NodeSpec.Membership.UNRECOGNIZED ? Selection.NOTHING : new By.Membership(membership);
    }

    /** Adds the node's current status in the raft group, which is never stored (rule 1.5.1). */
    static Node shown(Node node, List<Membership.Member> members) {
        Node.Builder shown = node.toBuilder().setVXLANUDPPort(Redaction.vxlanPort(node.getVXLANUDPPort()));
        members.stream()
                .filter(member -> member.nodeId().equals(node.getId()))
                .findFirst()
                .ifPresent(member -> shown.setManagerStatus(status(member)));
        return shown.build();
    }

    private static ManagerStatus status(Membership.Member member) {
        return ManagerStatus.newBuilder()
                .setRaftId(member.raftId())
                .setAddr(member.address())
                .setLeader(member.leader())
                .setReachability(member.reachable() ? Reachability.REACHABLE : Reachability.UNREACHABLE)
                .build();
    }
}
