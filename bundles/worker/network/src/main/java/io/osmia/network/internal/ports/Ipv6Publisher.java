package io.osmia.network.internal.ports;

import io.osmia.model.Subnet;
import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.facts.PortPublication;
import io.osmia.network.internal.facts.PortPublication.Port;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.network.internal.kernel.ListeningPort;
import io.osmia.network.internal.kernel.Machine;
import io.osmia.network.internal.kernel.MachineFacts;
import io.osmia.network.internal.overlay.Gateway;
import io.osmia.network.internal.relay.RelayProcess;
import io.osmia.network.internal.relay.RelayedPort;
import io.osmia.roles.loops.Defects;
import io.osmia.roles.loops.RunningTime;
import io.osmia.wire.Ipv6Visitors;
import io.osmia.wire.osmia.OverlayNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Opens published ports on the machine's IPv6 addresses, if the cluster asks for that. A relay passes visitors on by IPv4. So programs
 * need not listen on IPv6, and the machine need not forward it, which would make it ignore router advertisements. Not thread-safe.
 */
public final class Ipv6Publisher {

    /** Without it, a task with raw sockets could send to a proxy from the relay's addresses. The ports of tasks are named {@code t*}. */
    private static final String SOURCE_GUARD = """
            table bridge osm_sources
            delete table bridge osm_sources
            table bridge osm_sources {
              chain c_pre { type filter hook prerouting priority 0;
                ip saddr %s accept
                iifname "t*" ether type != arp drop
              }
            }
            """;

    /** A published port, and where the relay passes it. */
    private record Forward(Port port, String target, boolean header) {}

    private final Machine machine;
    private final RelayProcess relay;
    private final YieldedPorts yielded;

    /** What the relay was last told; null when it has to be checked. */
    private @Nullable List<Forward> applied;

    private @Nullable OverlayNetwork guarded;

    /** @param folder the node's folder for networks */
    public Ipv6Publisher(Machine machine, Path folder) {
        this.machine = machine;
        this.relay = new RelayProcess(machine, folder);
        this.yielded = new YieldedPorts(folder.resolve("yielded-ipv6"));
    }

    public void keep(List<KnownNetwork> networks, List<PortPublication> publications)
            throws IOException, InterruptedException {
        boolean on = PortPublication.isIpv6On(networks);
        Optional<KnownNetwork> ingress = networks.stream().filter(KnownNetwork::ingress).findFirst();
        if (on && ingress.isPresent()) {
            guard(ingress.get().info().orElseThrow());
        }
        List<Forward> wanted = on ? forwards(ingress.orElse(networks.getFirst()), publications) : List.of();
        if (!wanted.equals(applied) || !yielded.ports().isEmpty()) {
            applied = null;
            apply(wanted, wanted.isEmpty() ? List.of() : publications);
            applied = wanted;
        }
        if (!on) {
            publications.stream().flatMap(one -> one.ports().stream()).filter(Port::namesIpv6).findFirst()
                    .ifPresent(port -> Defects.recurs("port " + port.published() + "/" + port.protocol()
                            + " is published on [::], which needs 'osmia cluster update --publish-ipv6'",
                            PortPublisher.AUDIT));
        }
    }

    /** @param network the ingress network, or any other if there is none */
    private static List<Forward> forwards(KnownNetwork network, List<PortPublication> publications) {
        Map<String, List<Integer>> accepting = new HashMap<>();
        if (network.ingress()) {
            network.endpoints().forEach(task -> accepting.put(task.getAddress(), task.getProxyProtocolPortsList()));
        }
        String node = network.own().orElseThrow().getAddress();
        String plain = source(Ipv6Visitors.SOURCES, node);
        String trusted = source(Ipv6Visitors.PROXY_SOURCES, node);
        List<Forward> forwards = new ArrayList<>();
        for (PortPublication publication : publications) {
            List<String> backends = publication.backends();
            for (Port port : publication.ports().stream().filter(Port::isOpenOnIpv6).toList()) {
                boolean header = port.protocol().equals("tcp") && port.preserveSource() && !backends.isEmpty()
                        && backends.stream()
                                .allMatch(task -> accepting.getOrDefault(task, List.of())
                                        .contains(publication.target(port, task)));
                forwards.add(new Forward(port, header ? trusted : plain, header));
            }
        }
        return forwards;
    }

    /**
     * The relay connects to this local address of the gateway, which so becomes its source. Each node has its own, or the connections
     * of two nodes could look alike to a task. The low 16 bits of a node's address are unique in the ingress network.
     */
    private static String source(String range, String node) {
        return Subnet.text(Subnet.address(range).orElseThrow() | (Subnet.address(node).orElseThrow() & 0xFFFF));
    }

    private void apply(List<Forward> forwards, List<PortPublication> publications)
            throws IOException, InterruptedException {
        Optional<Set<RelayedPort>> running = relay.ports();
        Set<ListeningPort> others = ListeningPort.on(publications);
        others.removeIf(listener -> !listener.ipv6() && !listener.everywhere());
        running.orElse(Set.of())
                .forEach(own -> others.remove(new ListeningPort(own.protocol(), own.port(), own.address())));
        yielded.update(publications, others, RunningTime.nanos());
        Set<RelayedPort> wanted = sockets(forwards, yielded.ports());
        if (wanted.isEmpty() ? running.isEmpty() : running.equals(Optional.of(wanted))) {
            return;
        }
        if (running.isEmpty()) {
            Machine gateway = machine.in(Gateway.NAMESPACE);
            gateway.run("ip", "route", "replace", "local", Ipv6Visitors.SOURCES, "dev", "lo");
            // All visitors of a port share one source address.
            gateway.set("ipv4/tcp_tw_reuse=1", "ipv4/ip_local_port_range=10000 65535");
            relay.start();
        }
        wanted.removeAll(relay.open(wanted));
        if (!wanted.isEmpty()) {
            RelayedPort port = wanted.iterator().next();
            throw new IOException("the relay cannot listen on [" + port.address() + "]:" + port.port() + "/"
                    + port.protocol() + "; see 'ss -6 -tuapn', and the node's limit of open files");
        }
    }

    private static Set<RelayedPort> sockets(List<Forward> forwards, Set<ListeningPort> taken) throws IOException {
        List<String> addresses = MachineFacts.ipv6Addresses();
        Set<RelayedPort> sockets = new LinkedHashSet<>();
        for (Forward forward : forwards) {
            String protocol = forward.port().protocol();
            int number = forward.port().published();
            Predicate<String> isTaken = address -> taken.contains(new ListeningPort(protocol, number, address));
            if (isTaken.test(ListeningPort.ALL_IPV6)) {
                Defects.recurs("another program listens on the published port " + number + "/" + protocol + " for IPv6",
                        PortPublisher.AUDIT);
            } else if (!isTaken.test("")) {
                addresses.stream().filter(isTaken.negate()).forEach(address -> sockets
                        .add(new RelayedPort(protocol, address, number, forward.target(), forward.header())));
            }
        }
        return sockets;
    }

    private void guard(OverlayNetwork ingress) throws IOException, InterruptedException {
        if (!ingress.equals(guarded)) {
            machine.in(KernelNames.network(ingress.getVni())).run(
                    SOURCE_GUARD.formatted(Subnet.parse(ingress.getSubnet()).orElseThrow()), List.of("nft", "-f", "-"));
            guarded = ingress;
        }
    }

    /** Lets the next {@link #keep} notice a relay that has died, and changes of the machine's addresses and programs. */
    public void auditMachine() {
        if (applied != null && !applied.isEmpty()) {
            applied = null;
        }
    }

    public void auditSwitch() {
        guarded = null;
    }
}
