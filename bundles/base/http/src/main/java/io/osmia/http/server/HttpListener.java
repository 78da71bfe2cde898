package io.osmia.http.server;

import io.osmia.text.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts the connections of one socket. Netty's classes and its thread are not loaded before the first of them. */
public final class HttpListener implements AutoCloseable {

    /** For binding the socket. */
    public static final int BACKLOG = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(HttpListener.class);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);
    private static final Duration STOP_TIME = Duration.ofSeconds(5);

    private final ServerSocketChannel socket;
    private final @Nullable MachineTls tls;
    private final SocketHandler handler;
    private final Thread acceptor = Thread.ofVirtual().name("osmia-http-accept").unstarted(this::acceptAll);
    private @Nullable HttpConnections connections; // only used by the acceptor

    private HttpListener(ServerSocketChannel socket, @Nullable MachineTls tls, SocketHandler handler) {
        this.socket = socket;
        this.tls = tls;
        this.handler = handler;
    }

    /**
     * @param socket bound; it is closed with the listener
     * @param tls null for plain HTTP
     */
    public static HttpListener start(ServerSocketChannel socket, @Nullable MachineTls tls, SocketHandler handler) {
        HttpListener listener = new HttpListener(socket, tls, handler);
        listener.acceptor.start();
        return listener;
    }

    public static ServerSocketChannel bind(HostPort address) throws IOException {
        ServerSocketChannel socket = ServerSocketChannel.open();
        try {
            return socket.bind(new InetSocketAddress(address.host(), address.port()), BACKLOG);
        } catch (IOException | UnresolvedAddressException e) {
            socket.close();
            throw e instanceof IOException refusal ? refusal : new IOException("there is no such host", e);
        }
    }

    private void acceptAll() {
        try {
            while (true) {
                acceptOne();
            }
        } catch (ClosedChannelException | InterruptedException closed) {
            if (connections != null) {
                connections.close();
            }
        }
    }

    private void acceptOne() throws ClosedChannelException, InterruptedException {
        try {
            SocketChannel accepted = socket.accept();
            if (connections == null) {
                connections = new HttpConnections(tls, handler);
            }
            connections.add(accepted);
        } catch (ClosedChannelException closed) {
            throw closed;
        } catch (IOException | RuntimeException e) {
            LOG.warn("an HTTP connection cannot be accepted: {}", e.getMessage());
            Thread.sleep(PAUSE_AFTER_FAILURE);
        }
    }

    /** Closes the socket and its connections. */
    @Override
    public void close() {
        try {
            socket.close();
            acceptor.join(STOP_TIME);
        } catch (IOException e) {
            LOG.warn("an HTTP socket cannot be closed: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
