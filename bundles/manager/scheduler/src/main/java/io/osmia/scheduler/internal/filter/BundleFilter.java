package io.osmia.scheduler.internal.filter;

import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.settings.node.OptionalBundle;
import io.osmia.store.Feature;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.stream.Stream;

/** The node must have the optional bundle that serves a feature of the task (rule 8.10.4). */
record BundleFilter(Feature feature, OptionalBundle bundle) implements Filter {

    static Stream<BundleFilter> of(Task task) {
        return Feature.of(task).stream().flatMap(feature -> feature.bundle().filter(OptionalBundle::servesTasks)
                .map(bundle -> new BundleFilter(feature, bundle)).stream());
    }

    @Override
    public String name() {
        return "bundle";
    }

    @Override
    public boolean passes(NodeState node) {
        return !bundle.isMissingOn(node.node());
    }

    @Override
    public String explain(List<NodeState> failing) {
        return bundle.requirement(feature.text(), Filter.count(failing));
    }

    @Override
    public Scope scope() {
        return Scope.NODE;
    }
}
