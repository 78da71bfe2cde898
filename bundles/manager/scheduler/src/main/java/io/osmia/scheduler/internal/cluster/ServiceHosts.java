package io.osmia.scheduler.internal.cluster;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The number of active tasks of each service on each node. A service on a single node gets a compact immutable map,
 * because there may be a million of them. Used by one thread at a time.
 */
final class ServiceHosts {

    private final Map<String, Map<NodeState, Integer>> services = new HashMap<>();

    /** The nodes with active tasks of the service, including removed nodes. */
    Set<NodeState> of(String serviceId) {
        return Collections.unmodifiableSet(services.getOrDefault(serviceId, Map.of()).keySet());
    }

    int count(String serviceId, NodeState node) {
        @Nullable Map<NodeState, Integer> nodes = services.get(serviceId);
        return nodes == null ? 0 : nodes.getOrDefault(node, 0);
    }

    /** Counts one task more or one less. */
    void change(String serviceId, NodeState node, int by) {
        @Nullable Map<NodeState, Integer> nodes = services.putIfAbsent(serviceId, Map.of(node, by));
        if (nodes == null) {
            return; // the service's first task, the common case in clusters with many services
        }
        int count = nodes.getOrDefault(node, 0) + by;
        if (nodes.size() > 1 || (nodes.size() == 1 && !nodes.containsKey(node))) {
            changeOneOf(nodes, serviceId, node, count);
        } else if (count == 0) {
            services.remove(serviceId);
        } else {
            services.put(serviceId, Map.of(node, count));
        }
    }

    private void changeOneOf(Map<NodeState, Integer> nodes, String serviceId, NodeState node, int count) {
        Map<NodeState, Integer> several = nodes;
        if (nodes.size() == 1) {
            several = new LinkedHashMap<>(nodes);
            services.put(serviceId, several);
        }
        if (count == 0) {
            several.remove(node);
        } else {
            several.put(node, count);
        }
    }

    /** The task counts of one node by service, for tests. */
    Map<String, Integer> on(NodeState node) {
        Map<String, Integer> counts = new HashMap<>();
        services.forEach((service, nodes) -> {
            if (nodes.containsKey(node)) {
                counts.put(service, nodes.get(node));
            }
        });
        return counts;
    }
}
