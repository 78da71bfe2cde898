package io.osmia.scheduler.internal.filter;

import io.osmia.model.ExecutorNeed;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.settings.HostAccessLabels;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;

/** The executor of the node must allow the devices and privileges that the task asks for (rule 4.2.5). */
record HostAccessFilter(HostAccessLabels access, ExecutorNeed need) implements Filter {

    static Optional<Filter> of(Task task, ExecutorNeed need) {
        try {
            return HostAccessLabels.isUsed(task.getSpec())
                    ? Optional.of(new HostAccessFilter(HostAccessLabels.of(task.getSpec()), need))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // the labels were stored before they had a meaning; the node rejects the task with the reason
        }
    }

    @Override
    public String name() {
        return "host-access";
    }

    @Override
    public boolean passes(NodeState node) {
        return refusal(node).isEmpty();
    }

    private Optional<String> refusal(NodeState node) {
        NodeDescription description = node.node().getDescription();
        String permissions = need.choose(node.executors().claims())
                .map(executor -> description.getEngine().getLabelsOrDefault(HostAccessLabels.nodeLabel(executor.kind()),
                        ""))
                .orElse("");
        return access.refusal(HostAccessLabels.entries(permissions), description.getResources().getGenericList());
    }

    @Override
    public String explain(List<NodeState> failing) {
        return Filter.byReason(failing, this::refusal);
    }

    @Override
    public Scope scope() {
        return Scope.NODE;
    }
}
