package io.osmia.scheduler.internal.cluster;

import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Platform;
import io.osmia.wire.swarmkit.PluginDescription;
import java.util.Collection;
import java.util.List;

/**
 * The properties that many nodes share. A filter that reads only these gives the same answer for all nodes of a kind,
 * so it is enough to check one of them.
 *
 * @param engine whether the node has described its engine
 * @param encrypts whether it can encrypt the packets of networks
 * @param direct whether other nodes reach it without a tunnel
 * @param labels values of the labels that placements mention; others do not matter
 */
record NodeKind(
        NodeStatus.State state,
        NodeSpec.Availability availability,
        boolean manager,
        boolean hasPlatform,
        Platform platform,
        boolean engine,
        List<PluginDescription> plugins,
        NodeExecutors executors,
        boolean encrypts,
        boolean direct,
        boolean diskUnusable,
        boolean cutOff,
        List<String> labels) {

    /** Hashes only the fields that are cheap to read: kinds are few, but one is looked up for every node. */
    @Override
    public int hashCode() {
        int condition = 31 * state.hashCode() + availability.hashCode();
        return 31 * (31 * condition + labels.hashCode()) + Boolean.hashCode(manager);
    }

    static NodeKind of(NodeState state, Collection<Label> labels) {
        Node node = state.node();
        return new NodeKind(
                node.getStatus().getState(),
                node.getSpec().getAvailability(),
                state.facts().manager(),
                node.getDescription().hasPlatform(),
                node.getDescription().getPlatform(),
                node.getDescription().hasEngine(),
                node.getDescription().getEngine().getPluginsList(),
                state.executors(),
                state.encrypts(),
                state.isDirect(),
                state.diskUnusable(),
                state.isCutOff(),
                Label.values(labels, state.facts()));
    }
}
