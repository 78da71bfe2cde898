package io.osmia.scheduler.internal.filter;

import io.osmia.model.ExecutorNeed;
import io.osmia.model.TaskPlacement;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The node must have an executor that takes the task now.
 *
 * @param what the image or the generic kind, as the user wrote it
 */
record ExecutorFilter(String what, ExecutorNeed need) implements Filter {

    private static final String PROCESS = "process";
    private static final Set<String> ENGINES = Set.of("docker", "podman");

    static Optional<Filter> of(Task task, ExecutorNeed need) {
        TaskSpec spec = task.getSpec();
        return TaskPlacement.enginePermissions(task).<Filter>map(EngineFilter::new)
                .or(() -> switch (spec.getRuntimeCase()) {
                    case CONTAINER -> Optional.of(new ExecutorFilter(spec.getContainer().getImage(), need));
                    case GENERIC -> Optional.of(new ExecutorFilter(spec.getGeneric().getKind(), need));
                    case ATTACHMENT, RUNTIME_NOT_SET -> Optional.empty();
                });
    }

    @Override
    public String name() {
        return "executor";
    }

    @Override
    public boolean passes(NodeState node) {
        return node.executors().take(need);
    }

    @Override
    public String explain(List<NodeState> failing) {
        String kind = need.generic() ? "generic kind " : "image ";
        StringBuilder text = new StringBuilder(Filter.on("no executor for " + kind + what, failing));
        reasons(failing).forEach((why, nodes) -> text.append("; ")
                .append(nodes.size() == failing.size() ? "" : Filter.count(nodes) + ": ")
                .append(why));
        return text.toString();
    }

    /** Groups the nodes by the reason why an executor that could run the task is off. */
    private Map<String, List<NodeState>> reasons(List<NodeState> failing) {
        Map<String, List<NodeState>> reasons = new LinkedHashMap<>();
        for (NodeState node : failing) {
            node.executors().off().forEach((kind, why) -> {
                if (need.hostProcess() ? kind.equals(PROCESS) : !need.generic() && ENGINES.contains(kind)) {
                    reasons.computeIfAbsent(why.isEmpty() ? kind + " is off" : why, any -> new ArrayList<>()).add(node);
                }
            });
        }
        return reasons;
    }

    @Override
    public Scope scope() {
        return Scope.KIND;
    }
}
