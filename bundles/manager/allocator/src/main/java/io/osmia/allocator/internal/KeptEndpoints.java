package io.osmia.allocator.internal;

import io.osmia.model.PortNumber;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.KeptPorts;
import io.osmia.settings.OutdatedTasks;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Endpoint;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the ports and virtual addresses that a service keeps for its outdated tasks (rule 5.18). It remembers those tasks, so the end of
 * one costs no search until it was the last.
 */
final class KeptEndpoints {

    /** By service id, the groups of outdated tasks that have the same ports and networks. Each group is a set of task ids. */
    private final Map<String, List<Set<String>>> holders = new HashMap<>();

    /** What the tasks of one group need. */
    private record Needs(List<PortConfig> ports, Set<String> networks) {}

    void clear() {
        holders.clear();
    }

    void forget(String serviceId) {
        holders.remove(serviceId);
    }

    /**
     * The part of the stored endpoint that outdated tasks still need.
     *
     * @param unwanted the ports and virtual addresses of that endpoint that the service's spec does not ask for
     */
    Endpoint needed(View view, Service service, Endpoint unwanted, AllocationIndex index) {
        holders.remove(service.getId());
        if (unwanted.equals(Endpoint.getDefaultInstance())) {
            return unwanted;
        }
        Map<Needs, List<Task>> groups = new LinkedHashMap<>();
        for (Task task : view.find(Table.TASKS, By.service(service.getId()))) {
            if (mayServe(view, task) && OutdatedTasks.is(service, task)) {
                Needs needs = new Needs(OutdatedTasks.ports(service, task), networks(task, index));
                groups.computeIfAbsent(needs, _ -> new ArrayList<>()).add(task);
            }
        }
        Endpoint.Builder needed = Endpoint.newBuilder();
        unwanted.getVirtualIpsList().stream()
                .filter(vip -> groups.keySet().stream()
                        .anyMatch(needs -> needs.networks().contains(vip.getNetworkId())))
                .forEach(needed::addVirtualIps);
        needed.addAllPorts(neededPorts(service, unwanted.getPortsList(), groups));
        if (!groups.isEmpty()) {
            holders.put(service.getId(), groups.values().stream()
                    .<Set<String>>map(
                            tasks -> tasks.stream().map(Task::getId).collect(Collectors.toCollection(HashSet::new)))
                    .toList());
        }
        return needed.build();
    }

    /** The labels of the previous spec take precedence, because a task does not learn of a port's new addresses. */
    private static List<PortConfig> neededPorts(Service service, List<PortConfig> unwanted,
            Map<Needs, List<Task>> groups) {
        Map<PortNumber, PortConfig> marked = KeptPorts.marked(unwanted, service.getPreviousSpec());
        Set<PortNumber> used = new HashSet<>();
        groups.forEach((needs, tasks) -> {
            needs.ports().forEach(port -> used.add(PortNumber.of(port)));
            KeptPorts.marked(unwanted, OutdatedTasks.copiedSpec(tasks.getFirst())).forEach(marked::putIfAbsent);
        });
        return unwanted.stream().map(PortNumber::of)
                .filter(number -> used.contains(number) && marked.containsKey(number))
                .map(marked::get).toList();
    }

    private static Set<String> networks(Task task, AllocationIndex index) {
        Set<String> networks = new HashSet<>();
        task.getNetworksList().forEach(attachment -> networks.add(attachment.getNetwork().getId()));
        if (task.getStatus().getState() == TaskState.NEW) {
            ServiceSpec own = OutdatedTasks.copiedSpec(task);
            NetworkUse.overlays(own).forEach(network -> networks.add(network.getTarget()));
            index.ingress().filter(_ -> NetworkUse.publishes(own)).ifPresent(networks::add);
        }
        return networks;
    }

    /**
     * A task that has failed counts until it is told to stop, since its replacement may get its spec. One that was told to stop counts
     * until it has, unless its node cannot report that.
     */
    private static boolean mayServe(View view, Task task) {
        if (TaskFacts.isAlive(task) || task.getDesiredState() == TaskState.RUNNING) {
            return true;
        }
        return Rejections.isOnNode(task) && view.get(Table.NODES, task.getNodeId()) instanceof Node node
                && !isDown(node);
    }

    private static boolean isDown(Node node) {
        return node.getStatus().getState() == NodeStatus.State.DOWN;
    }

    /** The ids of the services that may keep less after this change. */
    List<String> released(Change<?> change, View after) {
        if (holders.isEmpty()) {
            return List.of();
        }
        List<Task> tasks = switch (change.object()) {
            case Task task -> List.of(task);
            case Node node when isDown(node) || change.kind() == Change.Kind.REMOVE ->
                after.find(Table.TASKS, By.node(node.getId()));
            default -> List.of();
        };
        List<String> released = new ArrayList<>();
        for (Task task : tasks) {
            if (after.get(Table.TASKS, task.getId()) == null || !mayServe(after, task)) {
                List<Set<String>> groups = holders.getOrDefault(task.getServiceId(), List.of());
                groups.forEach(group -> group.remove(task.getId()));
                if (groups.stream().anyMatch(Set::isEmpty)) {
                    released.add(task.getServiceId());
                }
            }
        }
        return released;
    }
}
