package io.osmia.dispatcher.internal;

import io.osmia.availability.RoleHolders;
import io.osmia.availability.StopGate;
import io.osmia.model.MassSilence;
import io.osmia.model.NodeCondition;
import io.osmia.model.NodeMachine;
import io.osmia.model.TaskFacts;
import io.osmia.settings.ExclusiveRoles;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.Unconfirmed;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A pending write of a node's status.
 *
 * @param addr address of the node; empty to keep the stored one
 * @param description the node's own description; null to keep the stored one
 * @param massSilence whether the node is UNKNOWN by rule 6.5.5
 * @param newSession whether the node has registered, and so will repeat its reports
 */
record NodeWrite(
        String nodeId, NodeStatus.State state, String message, String addr, @Nullable NodeDescription description,
        boolean massSilence, boolean newSession) {

    private static final Set<String> TUNNEL_LABELS =
            Set.of(NetworkLabels.KEY, NetworkLabels.TUNNEL_PORT, NetworkLabels.INTERFACES);

    static NodeWrite connected(String nodeId, String addr, @Nullable NodeDescription description, boolean newSession) {
        return new NodeWrite(nodeId, NodeStatus.State.READY, "", addr, description, false, newSession);
    }

    static NodeWrite refused(String nodeId, String reason, NodeDescription description) {
        return new NodeWrite(nodeId, NodeStatus.State.DOWN, reason, "", description, false, false);
    }

    static NodeWrite of(NodeStates.Silent silent) {
        return new NodeWrite(silent.nodeId(), silent.state(), silent.message(), "", null,
                silent.state() == NodeStatus.State.UNKNOWN, false);
    }

    static NodeWrite of(String nodeId, NodeStatus.State state, String message) {
        return new NodeWrite(nodeId, state, message, "", null, false, false);
    }

    /** Combines this write with an earlier one that is still pending. */
    NodeWrite after(@Nullable NodeWrite earlier) {
        if (earlier == null) {
            return this;
        }
        return new NodeWrite(
                nodeId,
                state,
                message,
                addr.isEmpty() ? earlier.addr : addr,
                description == null ? earlier.description : description,
                massSilence,
                newSession || earlier.newSession);
    }

    /** Writes the status, unless the node is gone or nothing would change. */
    void apply(Tx tx) {
        Node node = tx.get(Table.NODES, nodeId);
        if (node == null) {
            return;
        }
        Node.Builder next = node.toBuilder();
        MassSilence.mark(next.getStatusBuilder().setState(state).setMessage(message), massSilence);
        if (!addr.isEmpty()) {
            next.getStatusBuilder().setAddr(addr);
        }
        if (description != null) {
            next.setDescription(withTunnelOf(node, description));
        }
        if (node.getStatus().getState() == NodeStatus.State.DOWN) {
            tx.find(Table.TASKS, By.node(nodeId)).forEach(task -> RoleHolders.remember(tx, task));
        }
        if (newSession) {
            markTasksUnconfirmed(tx);
        }
        Node changed = NodeCondition.set(NodeMachine.withClones(next.build(), NodeMachine.clones(node)),
                node.getDescription().getEngine().getLabelsMap());
        if (!changed.equals(node)) {
            tx.update(Table.NODES, changed);
        }
    }

    /**
     * A node may describe itself before its networks have started (rule 5.5.3). The kernel still has its tunnel, which all other nodes
     * would close without these labels.
     */
    private static NodeDescription withTunnelOf(Node stored, NodeDescription reported) {
        if (!reported.getEngine().containsLabels(NetworkLabels.OFF)) {
            return reported;
        }
        NodeDescription.Builder kept = reported.toBuilder();
        stored.getDescription().getEngine().getLabelsMap().forEach((key, value) -> {
            if (TUNNEL_LABELS.contains(key)) {
                kept.getEngineBuilder().putLabels(key, value);
            }
        });
        return kept.build();
    }

    /** The node's repeated reports remove the mark. Only the gate for planned stops and exclusive roles need it. */
    private void markTasksUnconfirmed(Tx tx) {
        for (Task task : tx.find(Table.TASKS, By.node(nodeId))) {
            if (TaskFacts.isRunning(task) && !Unconfirmed.is(task.getStatus())
                    && tx.get(Table.SERVICES, task.getServiceId()) instanceof Service service
                    && (StopGate.limits(service.getSpec())
                            || !ExclusiveRoles.of(service.getSpec()).isEmpty())) {
                tx.update(Table.TASKS, task.toBuilder().setStatus(Unconfirmed.set(task.getStatus(), true)).build());
            }
        }
    }
}
