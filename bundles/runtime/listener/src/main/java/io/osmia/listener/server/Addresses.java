package io.osmia.listener.server;

import io.osmia.text.HostPort;
import io.osmia.transport.MachineAddresses;
import java.net.InetSocketAddress;

/** Parses and formats addresses of the form host:port. */
public final class Addresses {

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
        return bound.getAddress().isAnyLocalAddress() ? format(MachineAddresses.LOOPBACK, bound.getPort())
                : format(bound);
    }

    /**
     * The address at which others reach this listener: the configured one, else the bound one if it is specific, else a guess.
     *
     * @param advertise host:port, where port 0 or none means the bound one; empty when not configured
     */
    public static String advertised(String advertise, InetSocketAddress bound) {
        if (!advertise.isEmpty()) {
            int colon = advertise.lastIndexOf(':');
            boolean bare = colon < 0 || advertise.endsWith("]");
            String host = bare ? advertise : advertise.substring(0, colon);
            boolean portIsOpen = bare || advertise.substring(colon).equals(":0");
            return portIsOpen ? host + ":" + bound.getPort() : advertise;
        }
        return bound.getAddress().isAnyLocalAddress() ? format(MachineAddresses.guess(), bound.getPort())
                : format(bound);
    }
}
