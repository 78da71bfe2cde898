package io.osmia.network.internal.relay;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;

/** A visitor's connection, and the one to the service. Each side sees the other's end or reset. For one thread. */
final class TcpSession implements Session {

    private final SocketChannel visitor;
    private final SocketChannel service;
    private final Transfer request;
    private final Transfer response;

    TcpSession(SocketChannel visitor, SocketChannel service) {
        this.visitor = visitor;
        this.service = service;
        this.request = new Transfer(visitor, service);
        this.response = new Transfer(service, visitor);
    }

    void connect(RelayedPort port, Selector selector) throws IOException {
        for (SocketChannel channel : List.of(visitor, service)) {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true)
                    .setOption(StandardSocketOptions.SO_KEEPALIVE, true).configureBlocking(false);
        }
        if (port.header()) {
            InetSocketAddress client = (InetSocketAddress) visitor.getRemoteAddress();
            // Drops the zone of a link-local address, which the protocol does not allow.
            String address = InetAddress.getByAddress(client.getAddress().getAddress()).getHostAddress();
            request.beginWith("PROXY TCP6 " + address + " " + port.address() + " " + client.getPort() + " "
                    + port.port() + "\r\n");
        }
        service.connect(port.targetSocket());
        register(selector);
    }

    private void register(Selector selector) throws IOException {
        if (service.finishConnect()) {
            visitor.register(selector, request.readInterest() | response.writeInterest(), this);
            service.register(selector, response.readInterest() | request.writeInterest(), this);
        } else {
            service.register(selector, SelectionKey.OP_CONNECT, this);
        }
    }

    @Override
    public boolean advance(SelectionKey key) throws IOException {
        boolean ofVisitor = key.channel() == visitor;
        if (ofVisitor ? key.isWritable() : key.isReadable()) {
            response.advance();
        }
        if (ofVisitor ? key.isReadable() : key.isWritable()) {
            advanceRequest();
        }
        register(key.selector());
        return !isComplete();
    }

    private void advanceRequest() throws IOException {
        try {
            request.advance();
        } catch (IOException e) {
            response.advance(); // a service that refuses an upload says why before it closes
            throw e;
        }
    }

    private boolean isComplete() {
        return request.hasEnded() && response.hasEnded();
    }

    /** The service decides how long a connection may be idle. After its end, the visitor alone must not keep the session. */
    @Override
    public boolean expires() {
        return response.hasEnded();
    }

    @Override
    public void close() {
        request.releasePipe();
        response.releasePipe();
        for (SocketChannel channel : List.of(visitor, service)) {
            try (channel) {
                if (!isComplete()) {
                    channel.setOption(StandardSocketOptions.SO_LINGER, 0);
                }
            } catch (IOException e) {
                // A failed connect has closed the channel already.
            }
        }
    }
}
