package io.osmia.network.internal.relay;

import java.io.IOException;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Accepts visitors, and keeps their sessions. A key of the selector has a {@link RelayedPort} or a {@link Session}. For one thread. */
final class Sessions {

    /** The limit for each protocol. One more session ends the one that has been silent longest. */
    private static final int MOST = 30_000;

    private static final Duration SILENCE = Duration.ofMinutes(3);

    /** Connections or datagrams that one socket may deliver before the others have their turn. */
    private static final int BATCH = 32;

    // The nano time of each session's last traffic, oldest first. A flood of datagrams must not end connections.
    private final SequencedMap<Session, Long> tcp = new LinkedHashMap<>();
    private final SequencedMap<Session, Long> udp = new LinkedHashMap<>();

    private final Map<UdpSession.Flow, UdpSession> flows = new HashMap<>();
    private final ByteBuffer datagram = ByteBuffer.allocateDirect(1 << 16);

    void handle(SelectionKey key) {
        if (key.attachment() instanceof Session session) {
            advance(session, key);
            return;
        }
        RelayedPort port = (RelayedPort) key.attachment();
        boolean streams = key.channel() instanceof ServerSocketChannel;
        try {
            boolean more = true;
            for (int i = 0; more && i < BATCH; i++) {
                more = streams ? accept(key, port) : receive(key, port);
            }
        } catch (IOException e) {
            // Unless the port was closed, the process has no descriptor left.
            SequencedMap<Session, Long> victims = streams && udp.isEmpty() ? tcp : udp;
            if (key.isValid() && !victims.isEmpty()) {
                end(victims.firstEntry().getKey());
            }
        }
    }

    private void advance(Session session, SelectionKey key) {
        try {
            if (key.isValid() && session.advance(key)) {
                touch(session);
                return;
            }
        } catch (IOException e) {
            // One side has refused or reset the connection.
        }
        end(session);
    }

    private boolean accept(SelectionKey key, RelayedPort port) throws IOException {
        SocketChannel visitor = ((ServerSocketChannel) key.channel()).accept();
        if (visitor == null) {
            return false;
        }
        TcpSession session;
        try {
            session = new TcpSession(visitor, SocketChannel.open(StandardProtocolFamily.INET));
        } catch (IOException e) {
            visitor.close();
            throw e;
        }
        try {
            session.connect(port, key.selector());
            touch(session);
        } catch (IOException e) {
            session.close();
        }
        return true;
    }

    private boolean receive(SelectionKey key, RelayedPort port) throws IOException {
        DatagramChannel listener = (DatagramChannel) key.channel();
        SocketAddress visitor = listener.receive(datagram.clear());
        if (visitor == null) {
            return false;
        }
        UdpSession.Flow flow = new UdpSession.Flow(listener, visitor);
        UdpSession session = flows.get(flow);
        if (session == null) {
            session = new UdpSession(flow, port, key.selector());
            flows.put(flow, session);
        }
        try {
            session.send(datagram.flip());
            touch(session);
        } catch (IOException e) {
            end(session);
        }
        return true;
    }

    private void touch(Session session) {
        SequencedMap<Session, Long> all = session instanceof TcpSession ? tcp : udp;
        all.putLast(session, System.nanoTime());
        if (all.size() > MOST) {
            end(all.firstEntry().getKey());
        }
    }

    private void end(Session session) {
        session.close();
        if (session instanceof UdpSession ended) {
            udp.remove(ended);
            flows.remove(ended.flow(), ended);
        } else {
            tcp.remove(session);
        }
    }

    void expire(long now) {
        List<Session> silent = Stream.concat(tcp.entrySet().stream(), udp.entrySet().stream())
                .filter(last -> now - last.getValue() > SILENCE.toNanos() && last.getKey().expires())
                .map(Map.Entry::getKey).toList();
        silent.forEach(this::end);
    }
}
