package io.osmia.scheduler.internal.filter;

import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;

/** The node must be ready and take new tasks (rule 4.3, 1). */
record ReadyFilter() implements Filter {

    @Override
    public String name() {
        return "ready";
    }

    @Override
    public boolean passes(NodeState node) {
        return node.ready();
    }

    @Override
    public String explain(List<NodeState> failing) {
        return Filter.count(failing) + " not available for new tasks";
    }

    @Override
    public List<String> reasons(NodeState failing, List<Task> tasks) {
        List<String> reasons = new ArrayList<>();
        Node node = failing.node();
        if (node.getStatus().getState() != NodeStatus.State.READY) {
            reasons.add("the node is " + node.getStatus().getState());
        }
        if (node.getSpec().getAvailability() != NodeSpec.Availability.ACTIVE) {
            reasons.add("the node accepts no new tasks, its availability is " + node.getSpec().getAvailability());
        }
        return reasons;
    }

    @Override
    public Scope scope() {
        return Scope.KIND;
    }
}
