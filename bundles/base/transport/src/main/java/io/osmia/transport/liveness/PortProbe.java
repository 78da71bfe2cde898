package io.osmia.transport.liveness;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;

/** Asks whether a gRPC server answers on a new connection, without the cost of a TLS handshake. */
public final class PortProbe {

    private PortProbe() {}

    /**
     * The kernel accepts a connection for a frozen process too, but only the process closes one that its client has ended. Blocks.
     *
     * @param timeout for the connection, and again for the answer
     */
    public static boolean isAnswered(SocketAddress server, Duration timeout) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(server, (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            socket.shutdownOutput();
            socket.getInputStream().read();
            return true;
        } catch (ConnectException refused) {
            return true; // the machine is there, and the process has gone
        } catch (IOException silent) {
            return false;
        }
    }
}
