package io.osmia.network.internal;

import io.osmia.wire.osmia.NetworkEndpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The tasks that may ask this node for names, with the names of their own networks and of no others. Immutable.
 *
 * @param askers by each of their addresses
 */
record Directory(Map<String, Asker> askers) {

    static final Directory EMPTY = new Directory(Map.of());

    /**
     * @param local whether the task runs on this node; other nodes may know more of its networks
     * @param leadsOut whether it may ask for names outside the cluster
     */
    record Asker(NetworkEndpoint task, boolean local, boolean leadsOut, List<Zone> zones) {

        /** The addresses behind a name; empty when none of its networks has the name. */
        Optional<List<String>> find(String name) {
            return zones.stream().flatMap(zone -> zone.find(name).stream()).findFirst();
        }
    }

    /** The ingress network has no names: its tasks cannot reach each other there. */
    static Directory of(List<KnownNetwork> networks) {
        Map<KnownNetwork, Zone> zones = new HashMap<>();
        Map<String, List<KnownNetwork>> byTask = new HashMap<>();
        for (KnownNetwork network : networks) {
            if (!network.ingress()) {
                zones.put(network, Zone.of(network));
            }
            network.endpoints()
                    .forEach(task -> byTask.computeIfAbsent(task.getTaskId(), any -> new ArrayList<>()).add(network));
        }
        Map<String, Asker> askers = new HashMap<>();
        byTask.forEach((id, own) -> {
            List<KnownNetwork> named = own.stream().filter(zones::containsKey).toList();
            NetworkEndpoint task = own.getFirst().endpoint(id).orElseThrow();
            Asker asker = new Asker(
                    task,
                    task.getNodeId().equals(own.getFirst().own().orElseThrow().getNodeId()),
                    named.isEmpty() || !named.stream().allMatch(KnownNetwork::internal),
                    named.stream().map(zones::get).toList());
            own.forEach(network -> askers.put(network.endpoint(id).orElseThrow().getAddress(), asker));
        });
        return new Directory(askers);
    }

    Optional<Asker> asker(String address) {
        return Optional.ofNullable(askers.get(address));
    }
}
