package io.osmia.network.diagnosis;

import com.google.gson.JsonParseException;
import io.osmia.model.Subnet;
import io.osmia.network.Finding;
import io.osmia.network.internal.MachineRequirements;
import io.osmia.network.internal.NetworkComponent;
import io.osmia.network.internal.dns.NameServer;
import io.osmia.network.internal.facts.PortPublication;
import io.osmia.network.internal.facts.SavedFacts;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.network.internal.kernel.ListeningPort;
import io.osmia.network.internal.kernel.LocalMachine;
import io.osmia.network.internal.kernel.Machine;
import io.osmia.network.internal.kernel.MachineFacts;
import io.osmia.network.internal.kernel.Namespaces;
import io.osmia.network.internal.overlay.Gateway;
import io.osmia.network.internal.overlay.OverlaySwitches;
import io.osmia.network.internal.overlay.Tunnel;
import io.osmia.network.internal.ports.ForwardChains;
import io.osmia.wire.osmia.NetworkFact;
import io.osmia.wire.osmia.NetworkPeer;
import io.osmia.wire.osmia.OverlayNetwork;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Checks what this machine lacks or blocks for networks. */
public final class Diagnosis {

    /** The subjects of the findings. */
    public static final List<String> SUBJECTS =
            List.of("networks", "encryption", "names", "firewall", "ports", "nodes");

    private static final int PROBE_MILLIS = 3_000;
    private static final int PROBES_AT_ONCE = 64;

    private record Probe(InetAddress source, String target) {}

    private Diagnosis() {}

    /**
    * Runs all checks, which takes a few seconds when another node does not answer. A finding about {@code networks}
    * skips the other checks.
    *
    * @param tcpPorts the ports that other nodes connect to
    * @param tunnelPort the setting {@code wireguard.port}; 0 for the default
     * @param wireGuard whether to check for WireGuard also before the node has an encrypted network
    */
    public static List<Finding> run(Path stateDir, List<Integer> tcpPorts, int tunnelPort, boolean wireGuard)
            throws IOException, InterruptedException {
        Machine machine = new LocalMachine();
        Optional<Finding> unable = MachineRequirements.networks(machine, System.getProperty("user.name", ""));
        if (unable.isPresent()) {
            return List.of(unable.get());
        }
        List<NetworkFact> facts = new SavedFacts(NetworkComponent.folder(stateDir)).load();
        boolean encrypts = wireGuard || encrypts(facts);
        int tunnel = Tunnel.portOrDefault(tunnelPort);
        List<Finding> findings = new ArrayList<>();
        MachineRequirements.encryption(machine).ifPresent(findings::add);
        MachineRequirements.spareNameServers(machine).ifPresent(findings::add);
        Firewall firewall = new Firewall(ruleset(machine, findings), iptables(machine), otherNodes(facts));
        tcpPorts.forEach(port -> firewall.input("tcp", port).ifPresent(findings::add));
        if (!encrypts || facts.stream().anyMatch(fact -> fact.hasNetwork() && !fact.getNetwork().getEncrypted())) {
            firewall.input("udp", OverlaySwitches.PORT).ifPresent(findings::add);
        }
        firewall.input("udp", tunnel).filter(any -> encrypts).ifPresent(findings::add);
        findings.addAll(firewall.forwarding(machine.succeeds("iptables", "--wait", "10", "-S", "FORWARD")));
        if (facts.stream().anyMatch(fact -> fact.getNetwork().getPublishIpv6())) {
            // Other published ports may be closed on purpose.
            facts.stream().filter(fact -> fact.getService().getProxy())
                    .flatMap(fact -> PortPublication.ports(fact.getService()).stream())
                    .filter(PortPublication.Port::isOpenOnIpv6)
                    .forEach(port -> firewall.ipv6Input(port.protocol(), port.published()).ifPresent(findings::add));
        }
        Set<ListeningPort> listeners = ListeningPort.onMachine(_ -> true);
        findings.addAll(Collisions.of(facts, listeners));
        // The kernel shares the port between the networks of a swarm and those of the node.
        if (!Collisions.hasSwarm(listeners)
                && (KernelNames.namespaces(KernelNames.NETWORK).isEmpty() || OverlaySwitches.waitsForPort(machine))
                && !ListeningPort.isFree("udp", OverlaySwitches.PORT)) {
            findings.add(new Finding("ports", OverlaySwitches.PORT_TAKEN, OverlaySwitches.FREE_THE_PORT));
        }
        if (!machine.in(Gateway.NAMESPACE).shows("ip", "link", "show").contains(KernelNames.TUNNEL)
                && !ListeningPort.isFree("udp", tunnel)) {
            findings.add(new Finding("encryption", "another program uses UDP port " + tunnel,
                    "set wireguard.port in io.osmia.network.cfg"));
        }
        if (KernelNames.exists(Gateway.NAMESPACE)) {
            findings.addAll(unreachable(facts, MachineFacts.addresses()));
        }
        return findings;
    }

    /** Whether the node of this state directory is in an encrypted network. */
    public static boolean encrypts(Path stateDir) {
        return encrypts(new SavedFacts(NetworkComponent.folder(stateDir)).load());
    }

    private static boolean encrypts(List<NetworkFact> facts) {
        return facts.stream().anyMatch(fact -> fact.getNetwork().getEncrypted());
    }

    private static NftRuleset ruleset(Machine machine, List<Finding> findings) throws InterruptedException {
        try {
            return new NftRuleset(machine.run("sh", "-c", "nft -j list ruleset 2>/dev/null")); // it warns of iptables
        } catch (IOException | JsonParseException | IllegalStateException e) {
            findings.add(new Finding(Firewall.SUBJECT, "'nft -j list ruleset' fails, so only iptables is checked",
                    "upgrade nftables, or compare 'nft list ruleset' with the manual"));
            return new NftRuleset("{\"nftables\": []}");
        }
    }

    private static Map<String, String> iptables(Machine machine) throws IOException, InterruptedException {
        Map<String, String> rules = new HashMap<>();
        for (String family : List.of("ip", "ip6")) {
            String program = family + "tables";
            rules.put(program, machine.shows(program + "-nft", "-S"));
            if (ForwardChains.legacyInUse(MachineFacts.NET.resolve(family + "_tables_names"))) {
                rules.put(program + "-legacy", machine.shows(program + "-legacy", "--wait", "10", "-S"));
            }
        }
        return rules;
    }

    private static List<String> otherNodes(List<NetworkFact> facts) throws IOException {
        Set<String> own = MachineFacts.addresses();
        return facts.stream().map(fact -> fact.getPeer().getMachine())
                .filter(address -> Subnet.parse(address + "/32").isPresent() && !own.contains(address))
                .distinct().sorted().toList();
    }

    /**
     * Returns the nodes that do not answer. Probes each node's name server through a plain and an encrypted network, on
     * the route that packets of tasks take. The saved facts may still have a network that the node has left. A probe into it would
     * take the machine's default route, so each is sent from the gateway's address in its network, if there is one.
     */
    private static List<Finding> unreachable(List<NetworkFact> facts, Set<String> own)
            throws InterruptedException {
        Map<String, OverlayNetwork> networks = new HashMap<>();
        facts.stream().filter(NetworkFact::hasNetwork)
                .forEach(fact -> networks.put(fact.getNetwork().getId(), fact.getNetwork()));
        Map<String, InetAddress> sources = new HashMap<>();
        for (OverlayNetwork network : networks.values()) {
            gatewayAddress(network).ifPresent(address -> sources.put(network.getId(), address));
        }
        Map<Finding, Probe> probes = new TreeMap<>(Comparator.comparing(Finding::text));
        for (NetworkPeer peer : facts.stream().map(NetworkFact::getPeer).toList()) {
            OverlayNetwork network = networks.get(peer.getNetworkId());
            InetAddress source = sources.get(peer.getNetworkId());
            if (network != null && source != null && !peer.getDown() && !own.contains(peer.getMachine())) {
                int port = network.getEncrypted() ? Tunnel.portOrDefault(peer.getTunnelPort()) : OverlaySwitches.PORT;
                probes.putIfAbsent(new Finding("nodes",
                        "node " + peer.getNodeId() + " at " + peer.getMachine() + " does not answer on UDP port "
                                + port,
                        "run 'osmia node doctor' there, and open the port in firewalls between the two"),
                        new Probe(source, peer.getAddress()));
            }
        }
        Queue<Finding> findings = new ConcurrentLinkedQueue<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(PROBES_AT_ONCE)) {
            probes.forEach((finding, probe) -> threads.execute(() -> {
                if (!answers(probe)) {
                    findings.add(finding);
                }
            }));
        }
        return probes.keySet().stream().filter(findings::contains).toList();
    }

    private static Optional<InetAddress> gatewayAddress(OverlayNetwork network) throws InterruptedException {
        String name = KernelNames.gatewayInterface(network.getVni());
        try {
            return Namespaces.open(Gateway.NAMESPACE, () -> Stream.ofNullable(NetworkInterface.getByName(name))
                    .flatMap(NetworkInterface::inetAddresses).filter(Inet4Address.class::isInstance).findFirst());
        } catch (IOException e) {
            return Optional.empty(); // the gateway is removed with the node's last network
        }
    }

    /**
     * Whether the name server's address is reachable. A refused connection counts, since the node's process may be
     * stopped.
     */
    private static boolean answers(Probe probe) {
        try (SocketChannel channel = Namespaces.open(Gateway.NAMESPACE, SocketChannel::open)) {
            channel.bind(new InetSocketAddress(probe.source(), 0));
            channel.socket().connect(new InetSocketAddress(probe.target(), NameServer.PORT), PROBE_MILLIS);
            return true;
        } catch (SocketTimeoutException | NoRouteToHostException | InterruptedException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }
}
