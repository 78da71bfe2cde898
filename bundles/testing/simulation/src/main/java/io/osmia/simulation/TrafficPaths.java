package io.osmia.simulation;

import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.facts.PortPublication;
import io.osmia.store.Table;
import io.osmia.wire.osmia.NetworkEndpoint;
import io.osmia.wire.osmia.NetworkService;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes where the tables of the machines lead: published ports, the ports of proxies, and names. */
final class TrafficPaths {
    private final SimulatedCluster cluster;
    private final NodeTables tables;

    TrafficPaths(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.tables = new NodeTables(cluster);
    }

    void tick() {
        tables.tick();
    }

    /** Equal lines of several machines appear once, so a disagreement shows as two lines for one port or name. */
    List<String> lines() {
        Set<String> lines = new TreeSet<>();
        for (Machine machine : cluster.machines()) {
            for (KnownNetwork network : tables.networks(machine.id())) {
                lines.addAll(network.ingress() ? ports(network) : names(network));
            }
        }
        return List.copyOf(lines);
    }

    private List<String> ports(KnownNetwork ingress) {
        List<String> lines = new ArrayList<>();
        for (PortPublication publication : PortPublication.all(List.of(ingress), List.of())) {
            for (PortPublication.Port port : publication.ports()) {
                String addresses = port.addresses().isEmpty() ? "" : " on " + port.addresses();
                lines.add(line("port " + port.published() + addresses, publication.backends().stream()
                        .map(address -> task(ingress, address, publication.target(port, address)))));
            }
        }
        for (NetworkService service : ingress.services()) {
            Map<Integer, Map<String, Integer>> byPort = new TreeMap<>();
            List<String> backends = ingress.virtualAddresses(true).getOrDefault(service.getVirtualAddress(), List.of());
            service.getRoutedPortsList().forEach(
                    port -> byPort.put(port,
                            backends.stream().collect(Collectors.toMap(address -> address, _ -> port))));
            byPort.putAll(ingress.routedByPort().getOrDefault(service.getVirtualAddress(), Map.of()));
            byPort.forEach((port, targets) -> lines.add(line("proxy to " + service.getServiceId() + ":" + port,
                    targets.keySet().stream()
                            .map(address -> task(ingress, address, targets.getOrDefault(address, 0))))));
        }
        return lines;
    }

    private List<String> names(KnownNetwork network) {
        String where = " in " + network.info().orElseThrow().getName();
        List<String> lines = new ArrayList<>();
        for (NetworkService service : network.services()) {
            List<String> backends = network.backends().getOrDefault(service.getServiceId(), List.of());
            lines.add(line(String.join(", ", service.getNamesList()) + where + " at " + service.getVirtualAddress(),
                    backends.stream().map(address -> task(endpoint(network, address)))));
        }
        network.endpoints().stream().filter(task -> task.getAliasesCount() > 0)
                .forEach(task -> lines
                        .add(line(String.join(", ", task.getAliasesList()) + where, Stream.of(task(task)))));
        return lines;
    }

    private static String line(String way, Stream<String> tasks) {
        List<String> sorted = tasks.sorted().toList();
        return way + " -> " + (sorted.isEmpty() ? "no task" : String.join(", ", sorted));
    }

    private String task(KnownNetwork ingress, String address, int target) {
        NetworkEndpoint endpoint = endpoint(ingress, address);
        Rules.require(ingress.openPorts(endpoint.getTaskId()).contains(PortPublication.Port.key("tcp", target)),
                "a task admits the port to which its traffic leads", address + ":" + target);
        return task(endpoint) + ":" + target;
    }

    private String task(NetworkEndpoint endpoint) {
        Task task = Objects.requireNonNull(cluster.view().get(Table.TASKS, endpoint.getTaskId()));
        return Rules.slot(task) + "@" + task.getSpec().getContainer().getImage();
    }

    private static NetworkEndpoint endpoint(KnownNetwork network, String address) {
        return network.endpoints().stream().filter(task -> task.getAddress().equals(address)).findFirst().orElseThrow();
    }
}
