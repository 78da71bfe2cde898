package io.osmia.network.internal.overlay;

import io.osmia.network.internal.facts.TunnelAddress;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.network.internal.kernel.ListeningPort;
import io.osmia.network.internal.kernel.Machine;
import io.osmia.wire.osmia.NetworkPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The WireGuard tunnel to other nodes, for encrypted networks. Each node's tunnel address is derived from its id, and
 * packets of encrypted networks are sent to these addresses only. The device is in the gateway, so its addresses depend
 * neither on the machine's firewall nor on its settings for IPv6; its socket is on the machine. The key never leaves
 * the node. Not thread-safe.
 */
public final class Tunnel {

    public static final int DEFAULT_PORT = 51_820;

    /** How long an endpoint is tried. WireGuard repeats a handshake after 5 s. */
    public static final Duration ATTEMPT = Duration.ofSeconds(6);

    /** Routers forget an idle UDP flow after 30 s at the earliest. */
    private static final int KEEPALIVE_SECONDS = 25;

    private static final Pattern DEVICE = Pattern.compile("(?m)^\\d+: (" + KernelNames.TUNNEL + "[0-9a-f]{8}):");

    private final Machine machine;
    private final Path keyFile;
    private final Machine gateway;
    private final String self;
    private final int port;
    private final TunnelEndpoints endpoints = new TunnelEndpoints();

    /** This node and its peers, as the device has them. */
    private List<NetworkPeer> configured = List.of();
    private String device = "";
    /** An earlier process of the node may have left a device. */
    private boolean searchedLeftover;

    /** @param port the UDP port of this node */
    public Tunnel(Machine machine, Path folder, String self, int port) {
        this.machine = machine;
        this.gateway = machine.in(Gateway.NAMESPACE);
        this.port = port;
        this.keyFile = folder.resolve("key");
        this.self = self;
    }

    /** @param port 0 when it is not set */
    public static int portOrDefault(int port) {
        return port == 0 ? DEFAULT_PORT : port;
    }

    /** False when the kernel was started with {@code ipv6.disable=1}. */
    public static boolean kernelHasIpv6() {
        return Files.exists(Path.of("/proc/sys/net/ipv6"));
    }

    /** The public key of this node; its private key is made at the first call. */
    public String publicKey() throws IOException, InterruptedException {
        if (!Files.exists(keyFile) || Files.size(keyFile) == 0) {
            String key = machine.run("wg", "genkey");
            Files.deleteIfExists(keyFile);
            Files.createFile(
                    keyFile, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(keyFile, key);
        }
        return machine.run(Files.readString(keyFile), List.of("wg", "pubkey")).strip();
    }

    /**
     * Configures the tunnel for exactly these peers.
     *
     * @param own this node
     * @param peers as {@code KnownNetwork.encryptedPeers}
     */
    public void keep(NetworkPeer own, Collection<NetworkPeer> peers) throws IOException, InterruptedException {
        List<NetworkPeer> wanted = Stream.concat(Stream.of(own), peers.stream())
                .map(peer -> peer.toBuilder().clearNetworkId().clearAddress().build()).toList();
        Optional<String> present = find(gateway);
        if (configured.equals(wanted) && present.isPresent()) {
            return;
        }
        configured = List.of();
        device = present.isPresent() ? present.get() : make();
        gateway.run("ip", "link", "set", device, "mtu", Integer.toString(NetworkMtu.ofTunnel(own)));
        gateway.set("ipv6/conf/" + device + "/disable_ipv6=0");
        gateway.run(config(peers, endpoints.keep(own, peers, dump())), List.of("wg", "syncconf", device, "/dev/stdin"));
        StringBuilder routes = new StringBuilder(
                "link set %1$s up%naddr replace %2$s/128 dev %1$s nodad%n".formatted(device, TunnelAddress.of(self)));
        for (NetworkPeer peer : peers) {
            routes.append("route replace %s/128 dev %s%n".formatted(TunnelAddress.of(peer.getNodeId()), device));
        }
        gateway.batch("ip", routes);
        configured = wanted;
    }

    /** @param newEndpoints by key; the other peers keep theirs */
    private String config(Collection<NetworkPeer> peers, Map<String, String> newEndpoints) throws IOException {
        StringBuilder config = new StringBuilder("[Interface]\nPrivateKey = " + Files.readString(keyFile).strip()
                + "\nListenPort = " + port + "\n");
        for (NetworkPeer peer : peers) {
            config.append("[Peer]%nPublicKey = %s%nAllowedIPs = %s/128%nPersistentKeepalive = %d%n"
                    .formatted(peer.getKey(), TunnelAddress.of(peer.getNodeId()), KEEPALIVE_SECONDS));
            if (newEndpoints.containsKey(peer.getKey())) {
                config.append("Endpoint = ").append(newEndpoints.get(peer.getKey())).append('\n');
            }
        }
        return config.toString();
    }

    private String dump() throws IOException, InterruptedException {
        return gateway.run("wg", "show", device, "dump");
    }

    /**
     * Whether {@link #tryNextEndpoints} has to follow after an {@link #ATTEMPT}.
     *
     * @param silent the keys of the peers that do not answer
     */
    public boolean isSearching(Set<String> silent) {
        return !configured.isEmpty() && (!silent.isEmpty() || endpoints.hasUnheard());
    }

    public void tryNextEndpoints(Set<String> silent) throws IOException, InterruptedException {
        if (!isSearching(silent)) {
            return;
        }
        Map<String, String> changes = endpoints.next(silent, dump());
        if (!changes.isEmpty()) {
            List<String> command = new ArrayList<>(List.of("wg", "set", device));
            changes.forEach((key, endpoint) -> command.addAll(List.of("peer", key, "endpoint", endpoint)));
            gateway.run("", command);
        }
    }

    /** The name of the device in a namespace. It is searched, because one that the kernel has kept may have another name. */
    private static Optional<String> find(Machine namespace) throws InterruptedException {
        return DEVICE.matcher(namespace.shows("ip", "-o", "link", "show")).results().map(found -> found.group(1))
                .findFirst();
    }

    /** @throws IOException when the port is taken, which wireguard-go would only write to its own log */
    public void requirePort() throws IOException, InterruptedException {
        if (!ListeningPort.isFree("udp", port) && find(gateway).isEmpty() && find(machine).isEmpty()) {
            throw new IOException("another program uses UDP port " + port
                    + ", which WireGuard needs; set wireguard.port in io.osmia.network.cfg");
        }
    }

    /**
     * Creates the device, with wireguard-go where the kernel has no WireGuard, moves it into the gateway, and returns its name.
     * A device that the kernel still has in the machine's namespace, as after an interrupted call, is reused.
     */
    private String make() throws IOException, InterruptedException {
        requirePort();
        Optional<String> left = find(machine);
        String name = left.orElse(KernelNames.tunnel(self));
        if (left.isEmpty() && !machine.succeeds("ip", "link", "add", name, "type", "wireguard")) {
            List<String> command = new ArrayList<>(machine.outsideTheUnit());
            command.addAll(
                    List.of("env", "WG_I_PREFER_BUGGY_USERSPACE_TO_POLISHED_KMOD=1", "setsid", "wireguard-go", name));
            machine.run("", command);
            // Its background process looks the device up by name, and exits if it has moved. It answers only after that.
            machine.run("wg", "show", name, "listen-port");
        }
        machine.run("ip", "link", "set", name, "netns", Gateway.NAMESPACE);
        return name;
    }

    /** Removes the device, which also ends its wireguard-go process. */
    public void remove() throws InterruptedException {
        if (device.isEmpty() && !searchedLeftover) {
            device = find(gateway).orElse("");
            searchedLeftover = true;
        }
        if (!device.isEmpty()) {
            gateway.succeeds("ip", "link", "del", device);
            device = "";
            configured = List.of();
        }
    }
}
