package io.osmia.scheduler.internal.filter;

import io.osmia.scheduler.internal.cluster.Label;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Set;

/** A condition that a node must meet to get a task of a group; made for the group. */
public interface Filter {

    /** Its name, for programs. */
    String name();

    boolean passes(NodeState node);

    /** What users read when these nodes, at least one, met all earlier conditions but not this one. */
    String explain(List<NodeState> failing);

    /**
     * The reasons why a single node fails this filter, with its amounts and values. Not called while tasks are placed.
     *
     * @param tasks the tasks that are accounted to the node
     */
    default List<String> reasons(NodeState failing, List<Task> tasks) {
        return List.of(explain(List.of(failing)).replace(" on 1 node", ""));
    }

    /** Whether a task of the group that the node gets may change the answer. */
    default boolean changing() {
        return false;
    }

    /** What the answer depends on, for equal filters. */
    enum Scope {
        /**
         * Only on the properties that many nodes share: state, role, platform, engine, executors and labels. It is enough to
         * ask for one of them.
         */
        KIND,
        /** Only on the node and what is accounted to it. The answer is the same until these change. */
        NODE,
        /** Perhaps also on something else. */
        ANYTHING
    }

    default Scope scope() {
        return Scope.ANYTHING;
    }

    /** The labels of nodes that it looks at. */
    default Set<Label> labels() {
        return Set.of();
    }

    /** {@code <what> on 1 node} or {@code <what> on <n> nodes}. */
    static String on(String what, List<NodeState> nodes) {
        return what + " on " + count(nodes);
    }

    /** {@code 1 node} or {@code <n> nodes}. */
    static String count(List<NodeState> nodes) {
        return nodes.size() == 1 ? "1 node" : nodes.size() + " nodes";
    }
}
