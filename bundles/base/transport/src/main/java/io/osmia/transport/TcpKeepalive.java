package io.osmia.transport;

import java.io.IOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.NetworkChannel;
import java.util.Map;

/**
 * TCP keepalive for the connections of users, whatever the machine's sysctls say. The probes keep a silent connection in the table
 * of a firewall. A server cannot replace a connection, so it waits as long for their answer as Linux does for that to data: 15 minutes.
 */
public final class TcpKeepalive {

    /** Times are in seconds. The options go by name, because not every OSGi framework exports {@code jdk.net}. */
    private static final Map<String, Integer> OPTIONS =
            Map.of("TCP_KEEPIDLE", 10, "TCP_KEEPINTERVAL", 10, "TCP_KEEPCOUNT", 90);

    private TcpKeepalive() {}

    @SuppressWarnings("unchecked") // the named options take integers
    public static void enable(NetworkChannel socket) throws IOException {
        for (SocketOption<?> option : socket.supportedOptions()) {
            if (OPTIONS.get(option.name()) instanceof Integer value) {
                socket.setOption((SocketOption<Integer>) option, value);
            }
        }
        socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    }
}
