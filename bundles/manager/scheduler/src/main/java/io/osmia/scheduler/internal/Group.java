package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.scheduler.internal.cluster.Facts;
import io.osmia.scheduler.internal.cluster.FailureKey;
import io.osmia.scheduler.internal.cluster.FailureMemory;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.TentativePlacement;
import io.osmia.store.Table;
import io.osmia.store.Underlay;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Equal pending tasks, with their service and strategy.
 *
 * @param tasks at least one
 * @param service their service; null when it is gone or they have none
 * @param strategy which strategy is to place them
 * @param forPlugins the group as plugins see it
 */
record Group(List<Task> tasks, @Nullable Service service, StrategyChoice strategy, TaskGroup forPlugins,
        Underlay underlay) {

    static Group of(View view, List<Task> tasks) {
        Task first = tasks.getFirst();
        @Nullable Service service =
                first.getServiceId().isEmpty() ? null : view.get(Table.SERVICES, first.getServiceId());
        TaskGroup forPlugins = forPlugins(tasks, service);
        return new Group(tasks, service, StrategyChoice.of(view, forPlugins), forPlugins, Underlay.of(view));
    }

    /** A group of only these tasks. */
    Group only(List<Task> some) {
        return new Group(some, service, strategy, forPlugins(some, service), underlay);
    }

    /** The tasks that are left when so many have a node. Tasks are placed in order. */
    List<Task> after(int placed) {
        return tasks.subList(placed, tasks.size());
    }

    /** The group with another strategy. */
    Group with(StrategyChoice other) {
        return new Group(tasks, service, other, forPlugins, underlay);
    }

    /** One of the tasks; for scheduling they are all the same. */
    Task sample() {
        return tasks.getFirst();
    }

    String serviceId() {
        return sample().getServiceId();
    }

    String serviceName() {
        return forPlugins.serviceName();
    }

    /** The id against which faults of plugins count: that of the service, or of a task without one. */
    String subject() {
        return serviceId().isEmpty() ? sample().getId() : serviceId();
    }

    String describe() {
        return serviceId().isEmpty() ? "task " + sample().getId() : "service " + serviceName();
    }

    /** Whether the tasks had a service that does not exist any more. */
    boolean orphaned() {
        return service == null && !serviceId().isEmpty();
    }

    private static TaskGroup forPlugins(List<Task> tasks, @Nullable Service service) {
        Task sample = tasks.getFirst();
        Annotations about = service != null ? service.getSpec().getAnnotations() : sample.getServiceAnnotations();
        return forPlugins(sample.getServiceId(), about, sample.getSpec(), tasks.size());
    }

    static TaskGroup forPlugins(String serviceId, Annotations about, TaskSpec spec, int size) {
        return new TaskGroup(serviceId, about.getName(), about.getLabelsMap(), size,
                Facts.amounts(spec.getResources().getReservations()), spec.getContainer().getImage());
    }

    /** A node as plugins see it when they place this group. */
    Candidate candidate(NodeState node, FailureMemory failures, Instant now) {
        return new Candidate(
                node.facts(),
                node.activeTasks(serviceId()),
                node.activeTasks(),
                failures.recent(node.id(), FailureKey.of(sample()), now),
                node.available());
    }

    /** A node as plugins would see it if the service had neither tasks nor failures there. */
    static Candidate newcomer(NodeState node) {
        return new Candidate(node.facts(), 0, node.activeTasks(), 0, node.available());
    }

    /** A node as plugins would see it if the service had not failed there. */
    Candidate withoutFailures(NodeState node) {
        return new Candidate(
                node.facts(), node.activeTasks(serviceId()), node.activeTasks(), 0, node.available());
    }

    /** The nodes with recent failures of the service; may include nodes with older ones. */
    Set<NodeState> failed(TentativePlacement tentative, FailureMemory failures) {
        Set<String> failed = failures.nodes(FailureKey.of(sample()));
        return failed.isEmpty()
                ? Set.of()
                : failed.stream()
                        .map(tentative::node)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
