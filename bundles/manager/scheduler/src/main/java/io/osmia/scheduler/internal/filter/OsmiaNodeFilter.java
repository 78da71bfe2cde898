package io.osmia.scheduler.internal.filter;

import io.osmia.model.NodeSoftware;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.store.Feature;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a task from stock workers, which would run it without a feature that it uses (rule 8.9.3).
 *
 * @param feature the first such feature
 */
record OsmiaNodeFilter(Feature feature) implements Filter {

    static Optional<Filter> of(Task task) {
        return Feature.of(task).stream().findFirst().map(OsmiaNodeFilter::new);
    }

    @Override
    public String name() {
        return "osmia-node";
    }

    @Override
    public boolean passes(NodeState node) {
        return !NodeSoftware.isStock(node.node());
    }

    @Override
    public String explain(List<NodeState> failing) {
        return Filter.on("Docker's swarm mode", failing) + ": " + NodeSoftware.needsOsmia(feature.text());
    }

    @Override
    public Scope scope() {
        return Scope.NODE;
    }
}
