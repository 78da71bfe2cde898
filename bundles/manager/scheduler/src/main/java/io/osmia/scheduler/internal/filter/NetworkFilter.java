package io.osmia.scheduler.internal.filter;

import io.osmia.model.ExecutorClaims;
import io.osmia.model.ExecutorNeed;
import io.osmia.model.PredefinedNetworks;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.store.NetworkUse;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;

/**
 * The executor that the node would run the task with must be able to let it join networks.
 *
 * @param encrypted whether the node must be able to encrypt, too
 */
record NetworkFilter(ExecutorNeed need, boolean encrypted) implements Filter {

    static Optional<Filter> of(Task task, ExecutorNeed need) {
        return PredefinedNetworks.overlays(task).isEmpty()
                ? Optional.empty()
                : Optional.of(new NetworkFilter(
                        need,
                        task.getNetworksList().stream().anyMatch(it -> NetworkUse.isEncrypted(it.getNetwork()))));
    }

    @Override
    public String name() {
        return "network";
    }

    @Override
    public boolean passes(NodeState node) {
        return need.choose(node.executors().claims()).filter(ExecutorClaims::networks).isPresent()
                && (!encrypted || node.encrypts());
    }

    @Override
    public String explain(List<NodeState> failing) {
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
