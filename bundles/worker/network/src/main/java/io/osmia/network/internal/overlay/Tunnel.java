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
import java.util.Collection;
import java.util.List;

/**
 * The WireGuard tunnel to other nodes, for encrypted networks. Each node's tunnel address is derived from its id, and
 * packets of encrypted networks are sent to these addresses only. The device is in the gateway, so its addresses depend
 * neither on the machine's firewall nor on its settings for IPv6; its socket is on the machine. The key never leaves
 * the node. Not thread-safe.
 */
public final class Tunnel {

    public static final int DEFAULT_PORT = 51_820;

    /** Bytes that WireGuard adds to a packet over IPv6. */
    static final int OVERHEAD = 80;

    private final Machine machine;
    private final Path keyFile;
    private final Machine gateway;
    private final String self;
    private final int port;
    private String configured = "";
    private String device = "";

    /** @param port the UDP port of this node */
    public Tunnel(Machine machine, Path folder, String self, int port) {
        this.machine = machine;
        this.gateway = machine.in(Gateway.NAMESPACE);
        this.port = port;
        this.keyFile = folder.resolve("key");
        this.self = self;
    }

    /** @param port 0 when it is not set, as by nodes of earlier versions */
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
        device = KernelNames.tunnel(own.getMachine());
        StringBuilder config = new StringBuilder("[Interface]\nPrivateKey = " + Files.readString(keyFile).strip()
                + "\nListenPort = " + port + "\n");
        StringBuilder routes = new StringBuilder();
        for (NetworkPeer peer : peers) {
            String address = TunnelAddress.of(peer.getNodeId());
            config.append("[Peer]\nPublicKey = ").append(peer.getKey()).append("\nAllowedIPs = ").append(address)
                    .append("/128\nEndpoint = ").append(peer.getMachine()).append(':')
                    .append(portOrDefault(peer.getTunnelPort())).append('\n');
            routes.append("route replace ").append(address).append("/128 dev ").append(device).append('\n');
        }
        boolean present = gateway.succeeds("ip", "link", "show", "dev", device);
        if (configured.contentEquals(config) && present) {
            return;
        }
        if (!present) {
            make();
        }
        gateway.set("ipv6/conf/" + device + "/disable_ipv6=0");
        gateway.run(config.toString(), List.of("wg", "syncconf", device, "/dev/stdin"));
        gateway.batch("ip", "link set %1$s mtu %2$d up%naddr replace %3$s/128 dev %1$s nodad%n"
                .formatted(device, OverlaySwitches.underlay(own).getMTU() - OVERHEAD, TunnelAddress.of(self)));
        gateway.batch("ip", routes);
        configured = config.toString();
    }

    /**
     * Creates the device, with wireguard-go where the kernel has no WireGuard, and moves it into the gateway. A device
     * that an earlier version left on the machine is reused.
     */
    private void make() throws IOException, InterruptedException {
        if (!machine.succeeds("ip", "link", "show", "dev", device)) {
            // wireguard-go would only write this failure to its own log.
            if (!ListeningPort.isFree("udp", port)) {
                throw new IOException("another program has UDP port " + port
                        + ", which WireGuard needs; set wireguard.port in io.osmia.network.cfg");
            }
            if (!machine.succeeds("ip", "link", "add", device, "type", "wireguard")) {
                machine.run("env", "WG_I_PREFER_BUGGY_USERSPACE_TO_POLISHED_KMOD=1", "setsid", "wireguard-go", device);
            }
        }
        machine.run("ip", "link", "set", device, "netns", Gateway.NAMESPACE);
    }

    /** Removes the device, which also ends its wireguard-go process. */
    public void remove() throws InterruptedException {
        if (!device.isEmpty()) {
            gateway.succeeds("ip", "link", "del", device);
            configured = "";
        }
    }
}
