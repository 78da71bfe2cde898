package io.osmia.network.internal.relay;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * One socket on which the relay listens. The relay keeps running during an upgrade of the node, so the text form has to stay.
 *
 * @param protocol {@code tcp} or {@code udp}
 * @param address an IPv6 address of the machine
 * @param target the IPv4 address at which the gateway has the same port
 * @param header whether connections begin with the line of the PROXY protocol
 */
public record RelayedPort(String protocol, String address, int port, String target, boolean header) {

    static RelayedPort parse(String line) {
        String[] words = line.split(" ", -1);
        return new RelayedPort(words[0], words[1], Integer.parseInt(words[2]), words[3],
                Boolean.parseBoolean(words[4]));
    }

    String line() {
        return socket() + " " + target + " " + header;
    }

    /** Identifies the listening socket, which stays open when only the target changes. */
    String socket() {
        return protocol + " " + address + " " + port;
    }

    InetSocketAddress targetSocket() {
        return new InetSocketAddress(InetAddress.ofLiteral(target), port);
    }
}
