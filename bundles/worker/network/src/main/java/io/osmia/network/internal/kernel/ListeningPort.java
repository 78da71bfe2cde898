package io.osmia.network.internal.kernel;

import io.osmia.network.internal.facts.PortPublication;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A port on which a process of this machine, or its kernel, listens.
 *
 * @param protocol {@code tcp} or {@code udp}
 * @param address empty for all addresses of the machine
 */
public record ListeningPort(String protocol, int port, String address) {

    /**
     * Matches a listening socket in {@code /proc/net/tcp} or {@code udp}. State 0A is LISTEN, and 07 an unconnected UDP
     * socket.
     */
    private static final Pattern SOCKET =
            Pattern.compile(" *\\d+: ([0-9A-F]{8}|[0-9A-F]{32}):([0-9A-F]{4}) 0+:0000 (?:0A|07) .*");

    private static final String MAPPED = "0000000000000000FFFF0000";

    /** First ephemeral port. UDP sockets from here on mostly belong to clients, and are ignored. */
    private static final int CLIENTS = 32_768;

    /** Reads the listening ports from a folder such as {@code /proc/self/net}. */
    public static Set<ListeningPort> in(Path folder) throws IOException {
        Set<ListeningPort> found = new LinkedHashSet<>();
        for (String file : List.of("tcp", "tcp6", "udp", "udp6")) {
            if (Files.exists(folder.resolve(file))) {
                for (String line : Files.readAllLines(folder.resolve(file))) {
                    add(file.substring(0, 3), SOCKET.matcher(line), found);
                }
            }
        }
        return found;
    }

    private static void add(String protocol, Matcher socket, Set<ListeningPort> found) {
        if (!socket.matches()) {
            return;
        }
        int port = Integer.parseInt(socket.group(2), 16);
        String address = socket.group(1);
        boolean all = address.chars().allMatch(digit -> digit == '0');
        boolean other = !all && address.length() > 8 && !address.startsWith(MAPPED);
        if (other || (protocol.equals("udp") && port >= CLIENTS)) {
            return;
        }
        found.add(
                new ListeningPort(protocol, port,
                        all ? "" : MachineFacts.address(address.substring(address.length() - 8))));
    }

    /** Whether a program could listen on this port of all addresses of the machine. Always true for SCTP. */
    public static boolean isFree(String protocol, int port) {
        try {
            switch (protocol) {
                case "tcp" -> new ServerSocket(port).close();
                case "udp" -> new DatagramSocket(port).close();
                default -> {
                }
            }
            return true;
        } catch (IOException e) {
            return !String.valueOf(e.getMessage()).contains("in use");
        }
    }

    /** Whether no program listens on the port at one of its addresses. */
    public static boolean isFree(PortPublication.Port port) {
        try {
            return isFree(port.protocol(), port.published()) || (!port.addresses().isEmpty() && listensElsewhere(port));
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean listensElsewhere(PortPublication.Port port) throws IOException {
        List<ListeningPort> listeners =
                in(MachineFacts.NET).stream().filter(one -> one.key().equals(port.key())).toList();
        return !listeners.isEmpty()
                && listeners.stream().noneMatch(one -> one.everywhere() || port.isOpenOn(one.address));
    }

    public boolean everywhere() {
        return address.isEmpty();
    }

    /** Protocol and port in the format of {@link PortPublication.Port#key()}. */
    public String key() {
        return PortPublication.Port.key(protocol, port);
    }
}
