package io.osmia.network.internal.ports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lets the machine forward packets to the gateway without becoming a router. The kernel enables forwarding for each incoming
 * interface, towards all others; so the interfaces that this node enables are noted in a file, and {@link MachineRules} drops their
 * packets to the others. A machine that forwards on all interfaces already is left as it is. Not thread-safe.
 */
final class IpForwarding {

    private final Path parameters;
    private final Path file;

    /**
     * @param parameters the folder {@code /proc/sys/net/ipv4/conf}
     * @param folder the node's folder for networks
     */
    IpForwarding(Path parameters, Path folder) {
        this.parameters = parameters;
        this.file = folder.resolve("forwarding");
    }

    private boolean forwards(String name) throws IOException {
        return !Files.readString(parameters.resolve(name).resolve("forwarding")).strip().equals("0");
    }

    private void forward(String name, boolean on) throws IOException {
        Files.writeString(parameters.resolve(name).resolve("forwarding"), on ? "1" : "0");
    }

    private Set<String> noted() throws IOException {
        return new TreeSet<>(Files.exists(file) ? Files.readAllLines(file) : List.of());
    }

    /**
     * For each interface that only forwards because of this node, the interfaces that it must not reach. An interface
     * may reach itself, since the kernel can pass frames within a bridge through the same rules.
     *
     * @param interfaces the machine's interfaces that have an address
     */
    Map<String, List<String>> unrouted(List<String> interfaces) throws IOException {
        Map<String, List<String>> unrouted = new TreeMap<>();
        if (forwards("all")) {
            return unrouted;
        }
        Set<String> noted = noted();
        for (String name : interfaces) {
            if (noted.contains(name) || !forwards(name)) {
                unrouted.put(name, interfaces.stream().filter(other -> !other.equals(name)).toList());
            }
        }
        return unrouted;
    }

    /** Enables forwarding on these interfaces; call it after their rules are in place. */
    void enable(Set<String> interfaces) throws IOException {
        Set<String> noted = noted();
        if (noted.addAll(interfaces)) {
            Files.write(file, noted);
        }
        for (String name : interfaces) {
            if (!forwards(name)) {
                forward(name, true);
            }
        }
    }

    void restore() throws IOException {
        for (String name : noted()) {
            if (!forwards("all") && Files.exists(parameters.resolve(name))) {
                forward(name, false);
            }
        }
        Files.deleteIfExists(file);
    }
}
