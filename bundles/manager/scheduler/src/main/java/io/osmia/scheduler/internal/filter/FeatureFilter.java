package io.osmia.scheduler.internal.filter;

import io.osmia.model.FeatureLevel;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.store.Feature;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;

/**
 * The node must be new enough for the task (rule 8.9.3).
 *
 * @param feature the one with the highest level among those that the task uses
 */
record FeatureFilter(Feature feature) implements Filter {

    static Optional<Filter> of(Task task) {
        return Feature.of(task).stream().findFirst().map(FeatureFilter::new);
    }

    @Override
    public String name() {
        return "feature-level";
    }

    @Override
    public boolean passes(NodeState node) {
        return !FeatureLevel.isBelow(node.node(), feature.level());
    }

    @Override
    public String explain(List<NodeState> failing) {
        return Filter.on("upgrade needed", failing) + ": " + feature.requirement();
    }

    @Override
    public Scope scope() {
        return Scope.NODE;
    }
}
