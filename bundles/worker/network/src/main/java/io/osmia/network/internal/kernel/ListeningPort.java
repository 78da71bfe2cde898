package io.osmia.network.internal.kernel;

import io.osmia.network.internal.facts.PortPublication;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A port on which a process of this machine, or its kernel, listens.
 *
 * @param protocol {@code tcp} or {@code udp}
 * @param address empty for all IPv4 addresses of the machine, and perhaps those of IPv6; or {@link #ALL_IPV6}; or one address
 */
public record ListeningPort(String protocol, int port, String address) {

    /** The address of a socket that takes all IPv6 addresses, and none of IPv4. */
    public static final String ALL_IPV6 = "::";

    /** No program binds this address, so only a socket on all IPv4 addresses occupies it. */
    private static final String UNUSED = "127.111.114.1";

    /**
     * Matches a listening socket in {@code /proc/net/tcp} or {@code udp}. State 0A is LISTEN, and 07 an unconnected UDP
     * socket.
     */
    private static final Pattern SOCKET =
            Pattern.compile(" *\\d+: ([0-9A-F]{8}|[0-9A-F]{32}):([0-9A-F]{4}) 0+:0000 (?:0A|07) .*");

    /** First ephemeral port. UDP sockets from here on mostly belong to clients, and are ignored. */
    private static final int CLIENTS = 32_768;

    /** The listeners of this machine on published ports. */
    public static Set<ListeningPort> on(List<PortPublication> publications) throws IOException {
        Set<String> keys = new HashSet<>();
        publications.forEach(one -> one.ports().forEach(port -> keys.add(port.key())));
        return keys.isEmpty() ? new HashSet<>() : onMachine(keys::contains);
    }

    /** The listeners of this machine whose {@link #key} is wanted. */
    public static Set<ListeningPort> onMachine(Predicate<String> wanted) throws IOException {
        Set<ListeningPort> found = new LinkedHashSet<>();
        for (ListeningPort one : in(MachineFacts.NET)) {
            if (wanted.test(one.key())) {
                boolean both = one.address.equals(ALL_IPV6) && !isFreeForIpv4(one.protocol, UNUSED, one.port);
                found.add(both ? new ListeningPort(one.protocol, one.port, "") : one);
            }
        }
        return found;
    }

    /** Reads a folder such as {@code /proc/self/net}, which does not tell whether a socket on {@code ::} takes IPv4 too. */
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

    private static void add(String protocol, Matcher socket, Set<ListeningPort> found) throws IOException {
        if (!socket.matches()) {
            return;
        }
        int port = Integer.parseInt(socket.group(2), 16);
        if (protocol.equals("tcp") || port < CLIENTS) {
            found.add(new ListeningPort(protocol, port, parseAddress(socket.group(1))));
        }
    }

    /** @param hex words of 32 bits in the processor's byte order */
    private static String parseAddress(String hex) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(hex.length() / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; at < hex.length(); at += 8) {
            bytes.putInt(HexFormat.fromHexDigits(hex, at, at + 8));
        }
        InetAddress address = InetAddress.getByAddress(bytes.array()); // turns ::ffff:a.b.c.d into IPv4
        if (address.isAnyLocalAddress()) {
            return address instanceof Inet6Address ? ALL_IPV6 : "";
        }
        return address.getHostAddress();
    }

    /** Binds without listening, so that no client connects meanwhile. Always true for SCTP. */
    private static boolean isFreeForIpv4(String protocol, String address, int port) {
        if (protocol.equals("sctp")) {
            return true;
        }
        boolean tcp = protocol.equals("tcp");
        try (NetworkChannel probe = tcp ? SocketChannel.open(StandardProtocolFamily.INET)
                : DatagramChannel.open(StandardProtocolFamily.INET)) {
            probe.setOption(StandardSocketOptions.SO_REUSEADDR, tcp).bind(new InetSocketAddress(address, port));
            return true;
        } catch (IOException e) {
            return false;
        }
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

    /** Whether no program listens on the port at one of its IPv4 addresses. */
    public static boolean isFree(PortPublication.Port port) {
        try {
            return isFreeForIpv4(port.protocol(), "0.0.0.0", port.published())
                    || (!port.addresses().isEmpty() && listensElsewhere(port));
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean listensElsewhere(PortPublication.Port port) throws IOException {
        List<ListeningPort> listeners =
                onMachine(port.key()::equals).stream().filter(one -> !one.ipv6()).toList();
        return !listeners.isEmpty()
                && listeners.stream().noneMatch(one -> one.everywhere() || port.isOpenOn(one.address));
    }

    /** Whether the socket leaves IPv4 to others. */
    public boolean ipv6() {
        return address.contains(":");
    }

    public boolean everywhere() {
        return address.isEmpty();
    }

    /** Protocol and port in the format of {@link PortPublication.Port#key()}. */
    public String key() {
        return PortPublication.Port.key(protocol, port);
    }
}
