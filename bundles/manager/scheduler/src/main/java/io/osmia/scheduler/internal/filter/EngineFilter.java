package io.osmia.scheduler.internal.filter;

import io.osmia.model.ContainerTasks;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.settings.HostAccessLabels;
import io.osmia.wire.swarmkit.EngineDescription;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The node must offer an engine for a container of {@code docker run}, and allow the host access that it needs. */
record EngineFilter(List<String> permissions) implements Filter {

    @Override
    public String name() {
        return "engine";
    }

    @Override
    public boolean passes(NodeState node) {
        return refusal(node).isEmpty();
    }

    private Optional<String> refusal(NodeState node) {
        EngineDescription engine = node.node().getDescription().getEngine();
        String kind = engine.getLabelsOrDefault(ContainerTasks.ENGINE_LABEL, "");
        return kind.isEmpty()
                ? Optional.of("no Docker or Podman on a unix socket")
                : HostAccessLabels.refusalOf(permissions,
                        HostAccessLabels.entries(engine.getLabelsOrDefault(HostAccessLabels.nodeLabel(kind), "")));
    }

    @Override
    public String explain(List<NodeState> failing) {
        return Filter.on(failing.stream().flatMap(node -> refusal(node).stream()).distinct()
                .collect(Collectors.joining(" or ")), failing);
    }

    @Override
    public Scope scope() {
        return Scope.NODE;
    }
}
