package io.osmia.listener.server;

import io.osmia.text.HostPort;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;

/** Parses and formats addresses of the form host:port. */
public final class Addresses {

    private static final String LOOPBACK = "127.0.0.1";

    private Addresses() {}

    /** Parses {@code HOST:PORT}; an IPv6 address has to be in brackets. An empty host means all addresses. */
    public static InetSocketAddress parse(String text) throws BindFailure {
        InetSocketAddress address = socketAddress(text);
        if (address.isUnresolved()) {
            throw new BindFailure("the remote API cannot listen on " + text + ": there is no host "
                    + address.getHostString() + "; give another address with --listen-remote-api HOST:PORT");
        }
        return address;
    }

    private static InetSocketAddress socketAddress(String text) throws BindFailure {
        try {
            HostPort parts = HostPort.parse(text);
            return parts.host().isEmpty()
                    ? new InetSocketAddress(parts.port())
                    : new InetSocketAddress(parts.host(), parts.port());
        } catch (IllegalArgumentException notAnAddress) {
            throw malformed(text);
        }
    }

    private static BindFailure malformed(String text) {
        return new BindFailure("the address of the remote API must be HOST:PORT, not " + text
                + "; correct it with --listen-remote-api HOST:PORT");
    }

    public static String format(InetSocketAddress address) {
        return format(address.getAddress().getHostAddress(), address.getPort());
    }

    private static String format(String host, int port) {
        return new HostPort(host, port).toString();
    }

    /** The address at which this node reaches its own listener. */
    public static String self(InetSocketAddress bound) {
        return bound.getAddress().isAnyLocalAddress() ? format(LOOPBACK, bound.getPort()) : format(bound);
    }

    /**
     * The address at which other nodes reach this listener: the configured one, else the bound one if it is specific,
     * else the first address of this machine that is not loopback, if possible not of a bridge.
     *
     * @param advertise host:port, where port 0 or none means the bound one; empty when not configured
     */
    public static String advertised(String advertise, InetSocketAddress bound) throws IOException {
        if (!advertise.isEmpty()) {
            int colon = advertise.lastIndexOf(':');
            boolean bare = colon < 0 || advertise.endsWith("]");
            String host = bare ? advertise : advertise.substring(0, colon);
            boolean portIsOpen = bare || advertise.substring(colon).equals(":0");
            return portIsOpen ? host + ":" + bound.getPort() : advertise;
        }
        return bound.getAddress().isAnyLocalAddress() ? format(own(), bound.getPort()) : format(bound);
    }

    private static String own() throws SocketException {
        Optional<InetAddress> found = NetworkInterface.networkInterfaces()
                .filter(Addresses::isUsable)
                .sorted(Comparator.comparing(Addresses::isBridge).thenComparingInt(NetworkInterface::getIndex))
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet4Address && !address.isLinkLocalAddress())
                .findFirst();
        return found.map(InetAddress::getHostAddress).orElse(LOOPBACK);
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
