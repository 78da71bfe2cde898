package io.osmia.scheduler.internal.filter;

import io.osmia.scheduler.internal.cluster.NodeState;
import java.util.List;

/** Passes the nodes whose tasks reach those of the others. It is only a preference, since all nodes may be cut off from each other. */
record CutOffFilter() implements Filter {

    @Override
    public String name() {
        return "network";
    }

    @Override
    public boolean passes(NodeState node) {
        return !node.isCutOff();
    }

    @Override
    public String explain(List<NodeState> failing) {
        return Filter.on("blocked network paths", failing);
    }

    @Override
    public Scope scope() {
        return Scope.KIND;
    }
}
