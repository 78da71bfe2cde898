package io.osmia.scheduler.internal.filter;

import io.osmia.model.ExecutorClaims;
import io.osmia.model.ExecutorNeed;
import io.osmia.model.PredefinedNetworks;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.store.NetworkUse;
import io.osmia.store.Underlay;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;

/**
 * The executor that the node would run the task with must be able to let it join networks.
 *
 * @param encrypted whether the node must be able to encrypt, too
 * @param direct whether other nodes must reach it without a tunnel
 */
record NetworkFilter(ExecutorNeed need, boolean encrypted, boolean direct) implements Filter {

    static Optional<Filter> of(Task task, ExecutorNeed need, Underlay underlay) {
        List<NetworkAttachment> overlays = PredefinedNetworks.overlays(task);
        if (overlays.isEmpty()) {
            return Optional.empty();
        }
        long encrypted = overlays.stream().filter(it -> NetworkUse.isEncrypted(it.getNetwork())).count();
        return Optional.of(new NetworkFilter(need, underlay == Underlay.WIREGUARD || encrypted > 0,
                underlay == Underlay.PLAIN && encrypted < overlays.size()));
    }

    @Override
    public String name() {
        return "network";
    }

    @Override
    public boolean passes(NodeState node) {
        return need.choose(node.executors().claims()).filter(ExecutorClaims::networks).isPresent()
                && (!encrypted || node.encrypts()) && (!direct || node.isDirect());
    }

    @Override
    public String explain(List<NodeState> failing) {
        List<NodeState> indirect = failing.stream().filter(node -> direct && !node.isDirect()).toList();
        if (!indirect.isEmpty()) {
            return Filter.on("NAT or no IPv4 address", indirect) + " (run 'osmia cluster update --wireguard')";
        }
        List<NodeState> plain = encrypted ? failing.stream().filter(node -> !node.encrypts()).toList() : List.of();
        return plain.isEmpty()
                ? Filter.on("its executor cannot join networks", failing)
                : Filter.on("no encryption", plain)
                        + reason(plain, NetworkLabels.KEY_OFF, " (install wireguard-tools)");
    }

    @Override
    public List<String> reasons(NodeState failing, List<Task> tasks) {
        // ExecutorFilter already reports a node without an executor for the task.
        return failing.executors().take(need) ? Filter.super.reasons(failing, tasks) : List.of();
    }

    /** The reason that the first of the nodes gives in one of its labels. */
    static String reason(List<NodeState> nodes, String label, String otherwise) {
        String reason = nodes.getFirst().node().getDescription().getEngine().getLabelsOrDefault(label, "");
        return reason.isEmpty() ? otherwise : " (" + reason + ")";
    }

    @Override
    public Scope scope() {
        return Scope.KIND;
    }
}
