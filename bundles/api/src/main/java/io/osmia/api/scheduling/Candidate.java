package io.osmia.api.scheduling;

import io.osmia.api.NodeFacts;
import io.osmia.api.ResourceAmounts;
import java.util.Optional;

/**
 * A node that has passed all filters, as the scheduler sees it while it places one group of tasks.
 *
 * @param node the node
 * @param serviceTasks active tasks (desired state at most COMPLETE) of the group's service on the node
 * @param activeTasks active tasks of all services on the node
 * @param recentFailures failures of this service and spec version on the node in the last 5 minutes (rule 4.2.3)
 * @param available resources that are not reserved
 * @param tasks the services and images on the node, for a strategy that is {@link TaskAware}; otherwise it may be empty
 * @param load the recent load, for a strategy that is {@link LoadAware}; empty if the node has not reported it
 */
public record Candidate(
        NodeFacts node, int serviceTasks, int activeTasks, int recentFailures, ResourceAmounts available,
        NodeTasks tasks, Optional<NodeLoad> load) {

    /** A candidate without the names of its tasks, and without its load. */
    public Candidate(NodeFacts node, int serviceTasks, int activeTasks, int recentFailures, ResourceAmounts available) {
        this(node, serviceTasks, activeTasks, recentFailures, available, NodeTasks.NONE, Optional.empty());
    }

    /** This candidate with these tasks and this load. */
    public Candidate with(NodeTasks newTasks, Optional<NodeLoad> newLoad) {
        return new Candidate(node, serviceTasks, activeTasks, recentFailures, available, newTasks, newLoad);
    }
}
