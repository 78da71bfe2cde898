package io.osmia.network.internal.dns;

import io.osmia.network.internal.NetworkFailures;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;

/** Name servers on one port of several loopback addresses. */
final class LoopbackServers implements AutoCloseable {

    interface Behaviour {
        Message answer(Message question, boolean byTcp) throws InterruptedException;
    }

    private final List<AutoCloseable> open = new ArrayList<>();
    private final ServerSocketChannel reservation =
            ServerSocketChannel.open().bind(new InetSocketAddress("127.0.53.53", 0));
    private final int port = reservation.socket().getLocalPort();
    private int count;

    LoopbackServers() throws IOException {
        open.add(reservation);
    }

    int port() {
        return port;
    }

    static Message question(String name, int type) {
        return Message.newQuery(Record.newRecord(DnsResolver.absolute(name).orElseThrow(), type, DClass.IN));
    }

    static Message found(Message question, int addresses) {
        return DnsResolver.reply(question, Rcode.NOERROR, IntStream.rangeClosed(1, addresses)
                .<Record>mapToObj(i -> new ARecord(question.getQuestion().getName(), DClass.IN, 9,
                        InetAddress.ofLiteral("192.168.0." + i)))
                .toList());
    }

    static Behaviour failing(int code) {
        return (question, byTcp) -> DnsResolver.reply(question, code, List.of());
    }

    /** Starts a server, and returns its address. */
    String start(Behaviour behaviour) throws IOException {
        InetSocketAddress address = new InetSocketAddress("127.0.53." + ++count, port);
        DatagramChannel packets = DatagramChannel.open().bind(address);
        ServerSocketChannel connections = ServerSocketChannel.open().bind(address);
        open.addAll(List.of(packets, connections));
        repeat(() -> {
            ByteBuffer buffer = ByteBuffer.allocate(512);
            SocketAddress from = packets.receive(buffer);
            packets.send(ByteBuffer.wrap(behaviour.answer(new Message(buffer.flip()), false).toWire(512)), from);
        });
        repeat(() -> {
            try (SocketChannel connection = connections.accept()) {
                DataInputStream in = new DataInputStream(connection.socket().getInputStream());
                connection.write(
                        NameServer.framed(behaviour.answer(new Message(in.readNBytes(in.readShort())), true).toWire()));
            }
        });
        return address.getHostString();
    }

    private void repeat(NetworkFailures.Work work) {
        Thread thread = Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    work.run();
                }
            } catch (IOException | InterruptedException e) {
                // the socket was closed
            }
        });
        open.add(thread::interrupt);
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable one : open) {
            one.close();
        }
    }
}
