package io.osmia.tck;

import io.osmia.api.NodeFacts;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.NodeLoad;
import io.osmia.api.scheduling.NodeTasks;
import io.osmia.api.scheduling.TaskGroup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A node of a {@link FakeCluster}, with the number of its tasks and its free resources. */
final class FakeNode {

    private final NodeFacts facts;
    private final Map<String, Integer> tasks = new TreeMap<>();
    private final Set<String> services = new TreeSet<>();
    private final Set<String> images = new TreeSet<>();
    private @Nullable NodeLoad load;
    private int activeTasks;
    private ResourceAmounts available;

    FakeNode(NodeFacts facts) {
        this.facts = facts;
        this.available = facts.described();
    }

    FakeNode copy() {
        FakeNode copy = new FakeNode(facts);
        copy.tasks.putAll(tasks);
        copy.services.addAll(services);
        copy.images.addAll(images);
        copy.load = load;
        copy.activeTasks = activeTasks;
        copy.available = available;
        return copy;
    }

    NodeFacts facts() {
        return facts;
    }

    Candidate candidate(String serviceId) {
        return new Candidate(facts, tasks.getOrDefault(serviceId, 0), activeTasks, 0, available,
                new NodeTasks(services, images), Optional.ofNullable(load));
    }

    void measure(double cpu, double memory) {
        load = new NodeLoad(cpu, memory, activeTasks);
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
    void add(TaskGroup group) {
        ResourceAmounts reservation = group.reservation();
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
        services.add(group.serviceName());
        images.add(group.image());
        tasks.merge(group.serviceId(), 1, Integer::sum);
        activeTasks++;
    }
}
