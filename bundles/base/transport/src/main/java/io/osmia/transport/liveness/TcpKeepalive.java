package io.osmia.transport.liveness;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.NetworkChannel;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** TCP keepalive whatever the machine's sysctls say (rule 8.11.3). The probes keep a silent connection in the table of a firewall. */
public enum TcpKeepalive {
    /** A server cannot replace a connection, so it waits as long as Linux does for unacknowledged data: 15 minutes. */
    ACCEPTED(10, 90),

    /** A node's connection to a manager, which the node replaces. */
    DIALED(5, 6);

    @SuppressWarnings("ImmutableEnumChecker") // only the constructor changes it
    private final Map<SocketOption<Integer>, Integer> options = new HashMap<>();

    /** The options are found by name, because not every OSGi framework exports {@code jdk.net}. */
    @SuppressWarnings("unchecked") // the named options take integers
    TcpKeepalive(int seconds, int probes) {
        Map<String, Integer> values =
                Map.of("TCP_KEEPIDLE", seconds, "TCP_KEEPINTERVAL", seconds, "TCP_KEEPCOUNT", probes);
        for (SocketOption<?> option : new Socket().supportedOptions()) {
            if (values.get(option.name()) instanceof Integer value) {
                options.put((SocketOption<Integer>) option, value);
            }
        }
    }

    public void enable(NetworkChannel socket) throws IOException {
        for (Map.Entry<SocketOption<Integer>, Integer> option : options.entrySet()) {
            socket.setOption(option.getKey(), option.getValue());
        }
        socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    }

    /** For a socket that has {@code SO_KEEPALIVE}, as those of gRPC do. */
    public void forEachOption(BiConsumer<SocketOption<Integer>, Integer> setter) {
        options.forEach(setter);
    }
}
