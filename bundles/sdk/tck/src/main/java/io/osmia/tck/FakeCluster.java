package io.osmia.tck;

import io.osmia.api.NodeFacts;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.GangStrategy;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.pluginhost.checks.StrategyChecks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Nodes in memory, on which a strategy places tasks as it does in the scheduler. The only condition for a node is that
 * the reservation fits.
 */
public final class FakeCluster {

    private static final long NANOS = 1_000_000_000;

    private final SchedulingStrategy strategy;
    private final SortedMap<String, FakeNode> nodes = new TreeMap<>();

    /**
     * @param strategy places all tasks
     */
    public FakeCluster(SchedulingStrategy strategy) {
        this.strategy = strategy;
    }

    /** Adds an empty node. */
    public FakeCluster node(NodeFacts facts) {
        nodes.put(facts.id(), new FakeNode(facts));
        return this;
    }

    /** Adds an empty node with the given processors and memory, and without labels. */
    public FakeCluster node(String id, int cpus, long memoryBytes) {
        ResourceAmounts resources = new ResourceAmounts(cpus * NANOS, memoryBytes, Map.of(), Map.of());
        return node(new NodeFacts(
                id, id, "", false, "linux", "x86_64", Map.of(), Map.of(), Set.of(), resources));
    }

    /** Sets the load of a node, as shares from 0 to 1. It counts as measured with the tasks that the node has now. */
    public FakeCluster load(String id, double cpu, double memory) {
        Objects.requireNonNull(nodes.get(id), "there is no node " + id).measure(cpu, memory);
        return this;
    }

    /**
     * Places as many tasks of the group as fit, each on the node that is the best one after the task before (rule 4.4.5).
     * Returns how many each node got, by node id; nothing if a {@link GangStrategy} refuses these nodes.
     */
    public SortedMap<String, Integer> place(TaskGroup group) {
        FakeCluster trial = new FakeCluster(strategy);
        nodes.forEach((id, node) -> trial.nodes.put(id, node.copy()));
        List<NodeFacts> chosen = trial.assign(group);
        SortedMap<String, Integer> placed = new TreeMap<>();
        if (chosen.isEmpty() || !(strategy instanceof GangStrategy gang) || gang.accepts(group, chosen)) {
            nodes.putAll(trial.nodes);
            chosen.forEach(node -> placed.merge(node.id(), 1, Integer::sum));
        }
        return Collections.unmodifiableSortedMap(placed);
    }

    private List<NodeFacts> assign(TaskGroup group) {
        PriorityQueue<Candidate> candidates = new PriorityQueue<>(
                strategy.order(group).thenComparing(candidate -> candidate.node().id()));
        nodes.values().stream()
                .filter(node -> node.fits(group.reservation()))
                .forEach(node -> candidates.add(candidate(node, group.serviceId())));
        List<NodeFacts> chosen = new ArrayList<>();
        for (int task = 0; task < group.size() && !candidates.isEmpty(); task++) {
            FakeNode node = Objects.requireNonNull(nodes.get(candidates.remove().node().id()));
            node.add(group);
            chosen.add(node.facts());
            if (node.fits(group.reservation())) {
                candidates.add(candidate(node, group.serviceId()));
            }
        }
        return chosen;
    }

    /** The nodes as a strategy sees them when it places tasks of this service. */
    public List<Candidate> candidates(String serviceId) {
        return nodes.values().stream().map(node -> candidate(node, serviceId)).toList();
    }

    private Candidate candidate(FakeNode node, String serviceId) {
        return StrategyChecks.asDeclared(strategy, node.candidate(serviceId));
    }
}
