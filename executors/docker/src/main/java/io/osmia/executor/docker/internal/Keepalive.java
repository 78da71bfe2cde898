package io.osmia.executor.docker.internal;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketOption;
import java.util.Map;

/** TCP keepalive for the connections to a remote engine, whatever the machine's sysctls say. */
enum Keepalive {
    /** For connections that the executor opens again. They fail after 8 s without an answer. */
    REPLACEABLE(4, 1, 4),
    /** For a user's program, which ends with its connection. It outlasts an outage of 15 minutes. */
    SESSION(10, 10, 90);

    /** The options go by name, because not every OSGi framework exports {@code jdk.net}. */
    @SuppressWarnings("ImmutableEnumChecker") // made by Map.of
    private final Map<String, Integer> options;

    Keepalive(int idleSeconds, int intervalSeconds, int probes) {
        options = Map.of("TCP_KEEPIDLE", idleSeconds, "TCP_KEEPINTERVAL", intervalSeconds, "TCP_KEEPCOUNT", probes);
    }

    @SuppressWarnings("unchecked") // the named options take integers
    Socket newSocket() throws IOException {
        Socket socket = new Socket();
        for (SocketOption<?> option : socket.supportedOptions()) {
            if (options.get(option.name()) instanceof Integer value) {
                socket.setOption((SocketOption<Integer>) option, value);
            }
        }
        socket.setKeepAlive(true);
        return socket;
    }
}
