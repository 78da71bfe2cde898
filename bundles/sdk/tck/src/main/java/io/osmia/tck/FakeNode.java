package io.osmia.tck;

import io.osmia.api.NodeFacts;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.Candidate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A node of a {@link FakeCluster}, with the number of its tasks and its free resources. */
final class FakeNode {

    private final NodeFacts facts;
    private final Map<String, Integer> tasks = new TreeMap<>();
    private int activeTasks;
    private ResourceAmounts available;

    FakeNode(NodeFacts facts) {
        this.facts = facts;
        this.available = facts.described();
    }

    NodeFacts facts() {
        return facts;
    }

    Candidate candidate(String serviceId) {
        return new Candidate(facts, tasks.getOrDefault(serviceId, 0), activeTasks, 0, available);
    }

    boolean fits(ResourceAmounts reservation) {
        return reservation.nanoCpus() <= available.nanoCpus()
                && reservation.memoryBytes() <= available.memoryBytes()
                && reservation.discrete().entrySet().stream().allMatch(kind -> kind.getValue() <= free(kind.getKey()));
    }

    private long free(String kind) {
        return available.discrete().getOrDefault(kind, 0L)
                + available.named().getOrDefault(kind, List.of()).size();
    }

    /** Adds a task. Reservations of generic resources are always amounts, also for named ones (rule 4.2.4). */
    void add(String serviceId, ResourceAmounts reservation) {
        Map<String, Long> discrete = new TreeMap<>(available.discrete());
        Map<String, List<String>> named = new TreeMap<>(available.named());
        reservation.discrete().forEach((kind, amount) -> {
            discrete.computeIfPresent(kind, (any, free) -> free - amount);
            named.computeIfPresent(kind, (any, names) -> names.subList(amount.intValue(), names.size()));
        });
        available = new ResourceAmounts(
                available.nanoCpus() - reservation.nanoCpus(),
                available.memoryBytes() - reservation.memoryBytes(),
                discrete,
                named);
        tasks.merge(serviceId, 1, Integer::sum);
        activeTasks++;
    }
}
