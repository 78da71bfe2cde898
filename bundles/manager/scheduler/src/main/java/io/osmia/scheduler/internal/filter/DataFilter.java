package io.osmia.scheduler.internal.filter;

import io.osmia.scheduler.Objection;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.filter.Filter.Scope;
import java.util.List;
import java.util.Set;

/** The node must not have a stale copy of the task's local data, or one that an operation holds (rule 4.9.4). */
public record DataFilter(Set<String> excludedNodeIds) implements Filter {

    public static final DataFilter NONE = new DataFilter(Set.of());

    @Override
    public String name() {
        return Objection.LOCAL_VOLUMES;
    }

    @Override
    public boolean passes(NodeState node) {
        return !excludedNodeIds.contains(node.id());
    }

    @Override
    public String explain(List<NodeState> failing) {
        return Filter.on("a stale or busy copy of its volumes", failing)
                + ", which 'osmia volume release SLOT NODE' accepts";
    }

    @Override
    public Scope scope() {
        return Scope.NODE;
    }
}
