package io.osmia.network.internal.dns;

import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.wire.osmia.NetworkEndpoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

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
     * @param zones in the order of the search
     */
    record DnsClient(NetworkEndpoint task, boolean local, boolean resolvesExternal, List<Zone> zones) {

        /** The addresses of a name; empty when none of the task's networks has the name. */
        Optional<List<String>> find(String name) {
            return zones.stream().flatMap(zone -> zone.find(name, task.getTaskId()).stream()).findFirst();
        }
    }

    /** The names of a network, and those of each stack in it. */
    private record Zones(Zone whole, Map<String, Zone> byStack) {

        static Zones of(KnownNetwork network) {
            Zones zones = new Zones(Zone.of(network), new HashMap<>());
            Map<String, KnownNetwork> parts = network.byStack();
            parts.forEach((stack, part) -> zones.byStack.put(stack, parts.size() == 1 ? zones.whole : Zone.of(part)));
            return zones;
        }
    }

    /** No other stack can hide a name of the task's own stack, or a service without a stack. Among networks, those with fewer stacks come first. */
    private static List<Zone> searched(NetworkEndpoint task, List<Zones> networks) {
        List<Zones> ordered =
                networks.stream().sorted(Comparator.comparingInt(zones -> zones.byStack().size())).toList();
        return Stream.concat(ordered.stream().flatMap(zones -> Stream.ofNullable(zones.byStack().get(task.getStack()))),
                ordered.stream().flatMap(
                        zones -> Stream.concat(Stream.ofNullable(zones.byStack().get("")), Stream.of(zones.whole()))))
                .toList();
    }

    /** The ingress network has no names: its tasks cannot reach each other there. */
    public static NameDirectory of(List<KnownNetwork> networks) {
        Map<KnownNetwork, Zones> zones = new HashMap<>();
        Map<String, List<KnownNetwork>> byTask = new HashMap<>();
        for (KnownNetwork network : networks) {
            if (!network.ingress()) {
                zones.put(network, Zones.of(network));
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
                    searched(task, named.stream().map(zones::get).toList()));
            own.forEach(network -> askers.put(network.endpoint(id).orElseThrow().getAddress(), asker));
        });
        return new NameDirectory(askers);
    }

    Optional<DnsClient> asker(String address) {
        return Optional.ofNullable(askers.get(address));
    }
}
