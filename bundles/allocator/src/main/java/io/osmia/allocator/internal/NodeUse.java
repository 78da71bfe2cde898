package io.osmia.allocator.internal;

import io.osmia.wire.NetworkLabels;
import io.osmia.wire.Rejections;
import io.osmia.wire.Subnet;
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

    private record Place(String node, List<String> networks) {}

    private final Map<String, Place> places = new HashMap<>();
    private final Map<String, TreeMap<String, Integer>> uses = new HashMap<>();
    private final Map<String, Subnet> machines = new HashMap<>();
    /** The label with the routes of each node. */
    private final Map<String, String> routes = new HashMap<>();
    private final TreeSet<String> changed = new TreeSet<>();

    void clear() {
        places.clear();
        uses.clear();
        machines.clear();
        routes.clear();
        changed.clear();
    }

    void learn(String taskId, @Nullable Task task) {
        Place next = task == null ? null : place(task);
        Place former = next == null ? places.remove(taskId) : places.put(taskId, next);
        if (former == null ? next != null : !former.equals(next)) {
            count(next, 1);
            count(former, -1);
        }
    }

    /** Where the task uses networks; null when it uses none there, or none any more. */
    private static @Nullable Place place(Task task) {
        boolean uses = !task.getNodeId().isEmpty()
                && task.getNetworksCount() > 0
                && !Rejections.isOver(task);
        return uses
                ? new Place(
                        task.getNodeId(),
                        task.getNetworksList().stream().map(a -> a.getNetwork().getId()).toList())
                : null;
    }

    private void count(@Nullable Place place, int change) {
        if (place != null) {
            TreeMap<String, Integer> uses = this.uses.computeIfAbsent(place.node(), any -> new TreeMap<>());
            for (String network : place.networks()) {
                if (uses.merge(network, change, Integer::sum) == 0) {
                    uses.remove(network);
                }
            }
            changed.add(place.node());
            if (uses.isEmpty()) {
                this.uses.remove(place.node());
            }
        }
    }

    /** Returns whether routes of the node may have gone. */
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

    /** The nodes whose tasks use other networks than at the last question. */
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
