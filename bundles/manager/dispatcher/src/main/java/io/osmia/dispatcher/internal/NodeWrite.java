package io.osmia.dispatcher.internal;

import io.osmia.data.StopGate;
import io.osmia.model.MassSilence;
import io.osmia.model.NodeCondition;
import io.osmia.model.NodeMachine;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.Unconfirmed;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import org.jspecify.annotations.Nullable;

/**
 * A pending write of a node's status.
 *
 * @param addr address of the node; empty to keep the stored one
 * @param description the node's own description; null to keep the stored one
 * @param massSilence whether the node is UNKNOWN by rule 6.5.5
 */
record NodeWrite(
        String nodeId, NodeStatus.State state, String message, String addr, @Nullable NodeDescription description,
        boolean massSilence) {

    NodeWrite(String nodeId, NodeStatus.State state, String message, String addr,
            @Nullable NodeDescription description) {
        this(nodeId, state, message, addr, description, false);
    }

    static NodeWrite of(NodeStates.Silent silent) {
        return new NodeWrite(silent.nodeId(), silent.state(), silent.message(), "", null,
                silent.state() == NodeStatus.State.UNKNOWN);
    }

    static NodeWrite of(String nodeId, NodeStatus.State state, String message) {
        return new NodeWrite(nodeId, state, message, "", null);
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
                massSilence);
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
            next.setDescription(description);
            markTasksUnconfirmed(tx);
        }
        Node changed = NodeCondition.set(NodeMachine.withClones(next.build(), NodeMachine.clones(node)),
                node.getDescription().getEngine().getLabelsMap());
        if (!changed.equals(node)) {
            tx.update(Table.NODES, changed);
        }
    }

    /** A description comes with each session, before the node repeats its reports. Only the gate for planned stops needs the mark. */
    private void markTasksUnconfirmed(Tx tx) {
        for (Task task : tx.find(Table.TASKS, By.node(nodeId))) {
            if (TaskFacts.isRunning(task) && !Unconfirmed.is(task.getStatus())
                    && tx.get(Table.SERVICES, task.getServiceId()) instanceof Service service
                    && StopGate.limits(service.getSpec(), StopGate.Origin.UNATTENDED)) {
                tx.update(Table.TASKS, task.toBuilder().setStatus(Unconfirmed.set(task.getStatus(), true)).build());
            }
        }
    }
}
