package io.osmia.transport;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The IP addresses of this machine, as literals. No method sends a packet or resolves a name. */
public final class MachineAddresses {

    public static final String LOOPBACK = "127.0.0.1";

    /** Reserved for documentation, so only a default route leads there. */
    private static final String ELSEWHERE = "192.0.2.1";

    private MachineAddresses() {}

    /** The address at which others most likely reach this machine (rule 8.3.8). */
    public static String guess() {
        return first(Inet4Address.class, network -> !isBridge(network))
                .or(() -> sourceTo(ELSEWHERE))
                .or(() -> first(Inet6Address.class, _ -> true))
                .or(() -> first(Inet4Address.class, _ -> true))
                .orElse(LOOPBACK);
    }

    /** Whether an interface has this address. False for loopback, which no other machine reaches. */
    public static boolean has(String host) {
        try {
            InetAddress address = InetAddress.ofLiteral(host);
            return isRoutable(address) && NetworkInterface.getByInetAddress(address) != null;
        } catch (IllegalArgumentException | SocketException e) {
            return false;
        }
    }

    /** The source address of connections to that host; empty without a route, for loopback, and for a name. */
    public static Optional<String> sourceTo(String host) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(InetAddress.ofLiteral(host), 1));
            return Optional.of(socket.getLocalAddress()).filter(MachineAddresses::isRoutable)
                    .map(MachineAddresses::text);
        } catch (IllegalArgumentException | IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> first(Class<? extends InetAddress> family, Predicate<NetworkInterface> wanted) {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(wanted.and(MachineAddresses::isUsable))
                    .sorted(Comparator.comparing(MachineAddresses::isBridge)
                            .thenComparingInt(NetworkInterface::getIndex))
                    .flatMap(MachineAddresses::oldestFirst)
                    .filter(address -> family.isInstance(address) && isRoutable(address))
                    .findFirst().map(MachineAddresses::text);
        } catch (SocketException noInterfaces) {
            return Optional.empty();
        }
    }

    /** Java lists the newest IPv4 address first, which may be a floating one that moves to another machine. */
    private static Stream<InetAddress> oldestFirst(NetworkInterface network) {
        List<InetAddress> addresses = network.inetAddresses().toList();
        return Stream.concat(addresses.reversed().stream().filter(Inet4Address.class::isInstance),
                addresses.stream().filter(Inet6Address.class::isInstance));
    }

    private static boolean isRoutable(InetAddress address) {
        return !address.isLoopbackAddress() && !address.isLinkLocalAddress() && !address.isAnyLocalAddress();
    }

    /** Without the scope, which means nothing on another machine. */
    private static String text(InetAddress address) {
        return address.getHostAddress().replaceFirst("%.*", "");
    }

    /** A bridge often belongs to a container engine, and its address is the same on all machines. */
    private static boolean isBridge(NetworkInterface network) {
        return Files.exists(Path.of("/sys/class/net", network.getName(), "bridge"));
    }

    private static boolean isUsable(NetworkInterface network) {
        try {
            return network.isUp() && !network.isLoopback() && !network.isPointToPoint();
        } catch (SocketException gone) {
            return false;
        }
    }
}
