package io.osmia.network.internal.facts;

import io.osmia.model.Subnet;
import io.osmia.settings.PortAddresses;
import io.osmia.wire.osmia.NetworkRole;
import io.osmia.wire.osmia.NetworkService;
import io.osmia.wire.osmia.PublishedPort;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Ports of this machine and the tasks behind them: the ports of a service in mode ingress, or those of one task in mode host.
 *
 * @param name name of its part in tables
 * @param backends addresses of the tasks; without any, connections are refused
 * @param ownTargets by address, the target of each outdated task that has another one than the ports (rule 5.18)
 */
public record PortPublication(String name, List<Port> ports, List<String> backends, Map<String, Integer> ownTargets) {

    private static final int HIGHEST = 65_535;

    public PortPublication(String name, List<Port> ports, List<String> backends) {
        this(name, ports, backends, Map.of());
    }

    /** The port of a backend to which one of the ports leads. */
    public int target(Port port, String backend) {
        return ownTargets.getOrDefault(backend, port.target());
    }

    /**
     * @param protocol as nftables names it
     * @param addresses the port is open on the machine's addresses in these subnets; on all if there are none
     */
    public record Port(String protocol, int published, int target, boolean preserveSource, List<Subnet> addresses) {

        public Port(String protocol, int published, int target, boolean preserveSource) {
            this(protocol, published, target, preserveSource, List.of());
        }

        public Port on(List<String> subnets) {
            return new Port(protocol, published, target, preserveSource,
                    subnets.stream().map(PortAddresses::address).toList());
        }

        public Port publishedAt(int number) {
            return new Port(protocol, number, target, preserveSource, addresses);
        }

        public boolean isOpenOn(String address) {
            return addresses.isEmpty()
                    || addresses.stream().anyMatch(subnet -> subnet.contains(Subnet.address(address).orElse(-1)));
        }

        /** Whether one of its addresses is {@code [::]}. */
        public boolean namesIpv6() {
            return addresses.contains(PortAddresses.IPV6);
        }

        /** Only counts in a cluster that publishes on IPv6. */
        public boolean isOpenOnIpv6() {
            return (addresses.isEmpty() || namesIpv6()) && !protocol.equals("sctp");
        }

        /** The published port as a key of a set. */
        public String key() {
            return key(protocol, published);
        }

        public static String key(String protocol, int port) {
            return protocol + " . " + port;
        }
    }

    /** The ports of a service, with those of its roles. */
    public static List<Port> ports(NetworkService service) {
        return valid(byBackends(service).values().stream().flatMap(List::stream));
    }

    /** The ports that lead to all tasks of the service, and those of each role, by their key among the backends. */
    private static Map<String, List<PublishedPort>> byBackends(NetworkService service) {
        Map<String, List<PublishedPort>> ports = new LinkedHashMap<>();
        ports.put(service.getServiceId(),
                Stream.concat(service.getPortsList().stream(), service.getBoundPortsList().stream()).toList());
        for (NetworkRole role : service.getRolesList()) {
            ports.put(KnownNetwork.roleKey(service.getServiceId(), role.getName()), role.getPortsList());
        }
        return ports;
    }

    private static List<PortPublication> of(KnownNetwork ingress) {
        Map<String, List<String>> backends = ingress.backends();
        Map<String, PortBackends> outdated = PortBackends.of(ingress);
        List<PortPublication> all = new ArrayList<>();
        for (NetworkService service : ingress.services()) {
            byBackends(service).forEach((key, ports) -> {
                if (outdated.get(service.getServiceId()) instanceof PortBackends byPort) {
                    all.addAll(split(key, ports, byPort));
                } else {
                    all.add(new PortPublication(name(key), valid(ports.stream()),
                            backends.getOrDefault(key, List.of())));
                }
            });
        }
        return all;
    }

    /** One publication for each group of ports that lead to the same tasks. Where targets differ by task, a group shares those too. */
    private static List<PortPublication> split(String key, List<PublishedPort> ports, PortBackends byPort) {
        record Tasks(List<String> addresses, Map<String, Integer> ownTargets, int usualTarget) {}
        Map<Tasks, List<Port>> groups = new LinkedHashMap<>();
        for (PublishedPort published : ports) {
            for (Port port : valid(Stream.of(published))) {
                Map<String, Integer> targets = byPort.published(key, port, published.getKept());
                List<String> addresses = List.copyOf(targets.keySet());
                targets.values().removeIf(target -> target == port.target());
                groups.computeIfAbsent(new Tasks(addresses, targets, targets.isEmpty() ? 0 : port.target()),
                        _ -> new ArrayList<>()).add(port);
            }
        }
        List<PortPublication> split = new ArrayList<>();
        groups.forEach((tasks, group) -> split.add(new PortPublication(
                name(key) + "_" + group.getFirst().protocol() + group.getFirst().published(), group, tasks.addresses(),
                tasks.ownTargets())));
        return split;
    }

    private static String name(String key) {
        return "s_" + key.replaceAll("[^A-Za-z0-9]", "_");
    }

    /** Leaves out ports that no kernel can have, so that one invalid stored service does not block the rules of all. */
    public static List<Port> valid(Stream<PublishedPort> ports) {
        return ports
                .filter(port -> port.getProtocol() != PublishedPort.Protocol.UNRECOGNIZED
                        && isPort(port.getPublished()) && isPort(port.getTarget()))
                .map(port -> new Port(port.getProtocol().name().toLowerCase(Locale.ROOT), port.getPublished(),
                        port.getTarget(), port.getPreserveSource()).on(port.getAddressesList()))
                .toList();
    }

    public static boolean isIpv6On(List<KnownNetwork> networks) {
        return networks.stream().anyMatch(network -> network.info().orElseThrow().getPublishIpv6());
    }

    private static boolean isPort(int number) {
        return number > 0 && number <= HIGHEST;
    }

    /**
     * All publications of this node. A port is in one of them at most, also while it passes from one service to another.
     *
     * @param ofTasks the ports in mode host
     */
    public static List<PortPublication> all(List<KnownNetwork> networks, List<PortPublication> ofTasks) {
        List<PortPublication> all = new ArrayList<>();
        for (KnownNetwork network : networks) {
            if (network.ingress()) {
                all.addAll(of(network));
            }
        }
        all.addAll(ofTasks);
        Set<String> seen = new HashSet<>();
        all.replaceAll(one -> new PortPublication(one.name,
                one.ports.stream().filter(port -> seen.add(port.key())).toList(), one.backends, one.ownTargets));
        all.removeIf(one -> one.ports.isEmpty());
        return all;
    }
}
