package io.osmia.network.internal.relay;

import java.io.IOException;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;

/** The datagrams of one visitor. They have their own socket towards the service, so that its answers find the visitor. For one thread. */
final class UdpSession implements Session {

    private static final ByteBuffer ANSWER = ByteBuffer.allocateDirect(1 << 16);

    record Flow(DatagramChannel listener, SocketAddress visitor) {}

    private final Flow flow;
    private final DatagramChannel service;

    UdpSession(Flow flow, RelayedPort port, Selector selector) throws IOException {
        this.flow = flow;
        this.service = DatagramChannel.open(StandardProtocolFamily.INET);
        try {
            service.connect(port.targetSocket()).configureBlocking(false).register(selector, SelectionKey.OP_READ,
                    this);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    Flow flow() {
        return flow;
    }

    void send(ByteBuffer datagram) throws IOException {
        service.write(datagram);
    }

    @Override
    public boolean advance(SelectionKey key) throws IOException {
        if (service.receive(ANSWER.clear()) != null) {
            flow.listener().send(ANSWER.flip(), flow.visitor());
        }
        return true;
    }

    @Override
    public boolean expires() {
        return true;
    }

    @Override
    public void close() {
        SystemCalls.close(service);
    }
}
