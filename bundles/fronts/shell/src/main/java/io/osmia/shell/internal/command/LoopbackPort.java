package io.osmia.shell.internal.command;

import io.grpc.StatusRuntimeException;
import io.osmia.text.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** A TCP port on loopback whose connections a command forwards. */
public final class LoopbackPort implements AutoCloseable {

    /** Carries one connection to its end. */
    public interface Forwarder {
        void forward(SocketChannel client) throws Exception;
    }

    /** Java's default of 50 loses connections of a burst. */
    private static final int BACKLOG = 4_096;

    private final ServerSocketChannel server;

    /** @param number 0 for a free one */
    public LoopbackPort(int number) throws IOException {
        server = ServerSocketChannel.open(StandardProtocolFamily.INET);
        try {
            server.bind(new InetSocketAddress("127.0.0.1", number), BACKLOG);
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    public HostPort address() {
        return new HostPort("127.0.0.1", server.socket().getLocalPort());
    }

    /** Does not return. A connection that fails is reset with a warning, and the others go on. */
    public void serve(NodeConnection session, Forwarder forwarder) throws IOException {
        session.out().flush();
        session.err().flush();
        while (true) {
            SocketChannel client = server.accept();
            Thread.ofPlatform().daemon().name("osmia-forward").start(() -> {
                try (client) {
                    // Also the end of this process resets it: the client must not take half an answer for a whole one.
                    client.setOption(StandardSocketOptions.SO_LINGER, 0);
                    forwarder.forward(client.setOption(StandardSocketOptions.TCP_NODELAY, true));
                    if (client.isOpen()) {
                        client.setOption(StandardSocketOptions.SO_LINGER, -1);
                    }
                } catch (Exception e) { // whatever ends one connection, the user gets one line and no stack trace
                    Warning.print(session, "a connection to the forwarded port has failed: "
                            + (e instanceof StatusRuntimeException call ? Failure.of(call) : e).getMessage());
                    session.err().flush();
                }
            });
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
