package io.osmia.network.internal.dns;

import io.osmia.network.internal.kernel.Namespaces;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens for DNS queries, by UDP and TCP. */
public final class NameServer implements AutoCloseable {

    public static final int PORT = 53;

    private static final Logger LOG = LoggerFactory.getLogger(NameServer.class);
    private static final int LONGEST_QUESTION = 4_096;
    private static final int IDLE_MILLIS = 10_000;

    /**
     * Limit of concurrent queries and connections of one task. Each may hold sockets, and a task must not use up those
     * of the node.
     */
    private static final int MOST_OPEN = 256;

    private final DnsResolver answers;
    private final DatagramChannel packets;
    private final ServerSocketChannel connections;
    private final Map<String, Integer> open = new ConcurrentHashMap<>();

    private interface IoAction {
        void run() throws IOException, InterruptedException;
    }

    /** @param namespace as for {@link Namespaces#open} */
    public NameServer(DnsResolver answers, String namespace, InetSocketAddress address)
            throws IOException, InterruptedException {
        this.answers = answers;
        packets = Namespaces.open(namespace, () -> DatagramChannel.open(StandardProtocolFamily.INET));
        try {
            packets.bind(address);
            connections = Namespaces.open(namespace, () -> ServerSocketChannel.open(StandardProtocolFamily.INET));
        } catch (IOException | InterruptedException e) {
            close(packets);
            throw e;
        }
        try {
            connections.bind(packets.getLocalAddress());
        } catch (IOException e) {
            close();
            throw e;
        }
        Thread.ofVirtual().name("names-udp").start(() -> repeat(packets, this::receive));
        Thread.ofVirtual().name("names-tcp").start(() -> repeat(connections, this::accept));
    }

    private static void repeat(Channel channel, IoAction step) {
        while (channel.isOpen()) {
            attempt(step);
        }
    }

    private static void attempt(IoAction action) {
        try {
            action.run();
        } catch (IOException | InterruptedException e) {
            LOG.debug("networks: a DNS query was not answered: {}", e.toString());
        }
    }

    /** Handles a query or connection on its own thread. Returns false if the task has reached {@link #MOST_OPEN}. */
    private boolean begin(String asker, IoAction action) {
        Runnable end = () -> open.computeIfPresent(asker, (any, count) -> count == 1 ? null : count - 1);
        if (open.merge(asker, 1, Integer::sum) > MOST_OPEN) {
            end.run();
            return false;
        }
        Thread.ofVirtual().name("names-answer").start(() -> {
            try {
                attempt(action);
            } finally {
                end.run();
            }
        });
        return true;
    }

    private void receive() throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(LONGEST_QUESTION);
        InetSocketAddress from = (InetSocketAddress) packets.receive(buffer);
        byte[] question = Arrays.copyOf(buffer.array(), buffer.position());
        String asker = from.getAddress().getHostAddress();
        begin(asker, () -> {
            byte[] answer = answers.respond(question, asker, false);
            if (answer.length > 0) {
                packets.send(ByteBuffer.wrap(answer), from);
            }
        });
    }

    private void accept() throws IOException {
        SocketChannel connection = connections.accept();
        String asker = connection.socket().getInetAddress().getHostAddress();
        if (!begin(asker, () -> serve(connection, asker))) {
            connection.close();
        }
    }

    private void serve(SocketChannel connection, String asker) throws IOException, InterruptedException {
        try (connection) {
            connection.socket().setSoTimeout(IDLE_MILLIS);
            DataInputStream in = new DataInputStream(connection.socket().getInputStream());
            while (true) {
                byte[] answer = answers.respond(in.readNBytes(in.readUnsignedShort()), asker, true);
                if (answer.length == 0) {
                    return;
                }
                connection.write(framed(answer));
            }
        }
    }

    /** A message with its length in front, as TCP carries it. */
    static ByteBuffer framed(byte[] message) {
        return ByteBuffer.allocate(Short.BYTES + message.length).putShort((short) message.length).put(message).flip();
    }

    private static void close(Channel channel) {
        attempt(channel::close);
    }

    @Override
    public void close() {
        close(packets);
        close(connections);
    }
}
