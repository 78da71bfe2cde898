package io.osmia.network.internal.dns;

import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.wire.osmia.NetworkEndpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The tasks that may query this node's name server, each with the zones of its own networks only. Immutable.
 *
 * @param askers the tasks, by each of their addresses
 */
public record NameDirectory(Map<String, DnsClient> askers) {

    static final NameDirectory EMPTY = new NameDirectory(Map.of());

    /**
     * A task as a DNS client.
     *
     * @param local whether the task runs on this node; if not, it may have networks that this node does not know
     * @param resolvesExternal whether it may resolve names outside the cluster
     */
    record DnsClient(NetworkEndpoint task, boolean local, boolean resolvesExternal, List<Zone> zones) {

        /** The addresses of a name; empty when none of the task's networks has the name. */
        Optional<List<String>> find(String name) {
            return zones.stream().flatMap(zone -> zone.find(name, task.getTaskId()).stream()).findFirst();
        }
    }

    /** The ingress network has no names: its tasks cannot reach each other there. */
    public static NameDirectory of(List<KnownNetwork> networks) {
        Map<KnownNetwork, Zone> zones = new HashMap<>();
        Map<String, List<KnownNetwork>> byTask = new HashMap<>();
        for (KnownNetwork network : networks) {
            if (!network.ingress()) {
                zones.put(network, Zone.of(network));
            }
            network.endpoints()
                    .forEach(task -> byTask.computeIfAbsent(task.getTaskId(), any -> new ArrayList<>()).add(network));
        }
        Map<String, DnsClient> askers = new HashMap<>();
        byTask.forEach((id, own) -> {
            List<KnownNetwork> named = own.stream().filter(zones::containsKey).toList();
            NetworkEndpoint task = own.getFirst().endpoint(id).orElseThrow();
            DnsClient asker = new DnsClient(
                    task,
                    task.getNodeId().equals(own.getFirst().own().orElseThrow().getNodeId()),
                    named.isEmpty() || !named.stream().allMatch(KnownNetwork::internal),
                    named.stream().map(zones::get).toList());
            own.forEach(network -> askers.put(network.endpoint(id).orElseThrow().getAddress(), asker));
        });
        return new NameDirectory(askers);
    }

    Optional<DnsClient> asker(String address) {
        return Optional.ofNullable(askers.get(address));
    }
}
