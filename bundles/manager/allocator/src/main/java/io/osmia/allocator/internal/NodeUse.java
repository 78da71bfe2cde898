package io.osmia.allocator.internal;

import io.osmia.model.Rejections;
import io.osmia.model.Subnet;
import io.osmia.model.TaskFacts;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which networks the tasks of each node use (rule 5.5), and which addresses the machines have outside of all networks. */
final class NodeUse {

    private record TaskNetworkUse(String node, List<String> networks) {}

    private final Map<String, TaskNetworkUse> places = new HashMap<>();
    private final Map<String, TreeMap<String, Integer>> uses = new HashMap<>();
    /** By network: the nodes that use it, plus its tasks that have no node yet. */
    private final Map<String, Integer> mostNodes = new HashMap<>();
    private final Map<String, Subnet> machines = new HashMap<>();
    /** The label with the routes of each node. */
    private final Map<String, String> routes = new HashMap<>();
    private final TreeSet<String> changed = new TreeSet<>();

    void clear() {
        places.clear();
        uses.clear();
        mostNodes.clear();
        machines.clear();
        routes.clear();
        changed.clear();
    }

    /** Returns whether a task has ceased to wait for a node, so that {@link #mostNodes} may have fallen. */
    boolean learn(String taskId, @Nullable Task task) {
        TaskNetworkUse next = task == null ? null : place(task);
        TaskNetworkUse former = next == null ? places.remove(taskId) : places.put(taskId, next);
        if (former == null ? next != null : !former.equals(next)) {
            count(next, 1);
            count(former, -1);
            return former != null && former.node().isEmpty();
        }
        return false;
    }

    /** The node and the networks of a task; null when it has no network, or has ended. The node is empty until it has one. */
    private static @Nullable TaskNetworkUse place(Task task) {
        boolean uses = (!task.getNodeId().isEmpty() || TaskFacts.isWanted(task))
                && task.getNetworksCount() > 0
                && !Rejections.isOver(task);
        return uses
                ? new TaskNetworkUse(
                        task.getNodeId(),
                        task.getNetworksList().stream().map(a -> a.getNetwork().getId()).toList())
                : null;
    }

    private void count(@Nullable TaskNetworkUse place, int change) {
        if (place != null && place.node().isEmpty()) {
            place.networks().forEach(network -> countNodes(network, change));
        } else if (place != null) {
            TreeMap<String, Integer> uses = this.uses.computeIfAbsent(place.node(), any -> new TreeMap<>());
            for (String network : place.networks()) {
                if (!uses.containsKey(network)) {
                    countNodes(network, 1);
                }
                if (uses.merge(network, change, Integer::sum) == 0) {
                    uses.remove(network);
                    countNodes(network, -1);
                }
            }
            changed.add(place.node());
            if (uses.isEmpty()) {
                this.uses.remove(place.node());
            }
        }
    }

    private void countNodes(String network, int change) {
        mostNodes.merge(network, change, (count, more) -> count + more == 0 ? null : count + more);
    }

    /** The most nodes that the present tasks of a network can need. */
    int mostNodes(String networkId) {
        return mostNodes.getOrDefault(networkId, 0);
    }

    /** Records the address and the routes of a node, and returns whether a route may have been removed. */
    boolean learn(String nodeId, @Nullable Node node) {
        Subnet machine = node == null ? null : Subnet.ofMachine(node.getStatus().getAddr()).orElse(null);
        if (machine == null) {
            machines.remove(nodeId);
        } else {
            machines.put(nodeId, machine);
        }
        String now = node == null ? "" : node.getDescription().getEngine().getLabelsOrDefault(NetworkLabels.ROUTES, "");
        String former = now.isEmpty() ? routes.remove(nodeId) : routes.put(nodeId, now);
        return former != null && !former.equals(now);
    }

    Set<String> networks(String nodeId) {
        return uses.getOrDefault(nodeId, new TreeMap<>()).keySet();
    }

    /** The nodes whose tasks' networks may have changed since the last call. */
    List<String> takeChanged() {
        List<String> taken = List.copyOf(changed);
        changed.clear();
        return taken;
    }

    Collection<Subnet> machines() {
        return machines.values();
    }

    /** The subnets that any machine has routes to, and its name servers. */
    List<Subnet> routes() {
        return routes.values().stream()
                .distinct()
                .flatMap(label -> Stream.of(label.split(",", -1)))
                .flatMap(route -> Subnet.parse(route).stream())
                .toList();
    }
}
