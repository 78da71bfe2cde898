package io.osmia.network.internal.kernel;

import io.osmia.model.Subnet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Names of the node's objects in the kernel. They are made of numbers and task ids, so that no text of users gets into a command. */
public final class KernelNames {

    /** Prefix of the gateway's interfaces in the networks. */
    public static final String INTERFACE = "osm";

    /** Prefix of the namespaces that hold the bridge of a network. */
    public static final String NETWORK = "osm-n-";

    /** Prefix of the namespaces of tasks. */
    public static final String TASK = "osm-t-";

    /** Prefix of the WireGuard device. */
    public static final String TUNNEL = "osw";

    private static final String NAMESPACES = "/run/netns/";

    private KernelNames() {}

    /** The namespace that holds the bridge of a network. */
    public static String network(int vni) {
        return NETWORK + vni;
    }

    /** The gateway's interface in a network. */
    public static String gatewayInterface(int vni) {
        return INTERFACE + vni;
    }

    /**
     * The name of the WireGuard device. It contains the node id, since wireguard-go needs names that are unique across
     * network namespaces.
     */
    public static String tunnel(String nodeId) {
        return TUNNEL + HexFormat.of().toHexDigits(nodeId.hashCode());
    }

    public static String task(String id) {
        if (!id.matches("[a-z0-9]{1,40}")) {
            throw new IllegalArgumentException("'" + id + "' is no task id");
        }
        return TASK + id;
    }

    public static String path(String namespace) {
        return NAMESPACES + namespace;
    }

    public static boolean exists(String namespace) {
        return Files.exists(Path.of(path(namespace)));
    }

    /** The names of the namespaces with this prefix, without the prefix. */
    public static Set<String> namespaces(String prefix) throws IOException {
        Set<String> found = new TreeSet<>();
        if (Files.exists(Path.of(NAMESPACES))) {
            try (Stream<Path> files = Files.list(Path.of(NAMESPACES))) {
                files.map(file -> file.getFileName().toString())
                        .filter(name -> name.matches(prefix + "[a-z0-9]{1,40}"))
                        .forEach(name -> found.add(name.substring(prefix.length())));
            }
        }
        return found;
    }

    /** The name of the bridge's end of a task's veth pair. */
    public static String port(String address) {
        return "t" + hex(address);
    }

    public static String hex(String address) {
        return HexFormat.of().toHexDigits((int) number(address));
    }

    /** The hardware address follows from the IP address, so that neighbours need no new ARP entry when an address moves. */
    public static String mac(String address) {
        long number = number(address);
        return "02:42:%02x:%02x:%02x:%02x".formatted(
                number >> 24 & 0xFF, number >> 16 & 0xFF, number >> 8 & 0xFF, number & 0xFF);
    }

    private static long number(String address) {
        return Subnet.address(address)
                .orElseThrow(() -> new IllegalArgumentException("'" + address + "' is no address"));
    }
}
