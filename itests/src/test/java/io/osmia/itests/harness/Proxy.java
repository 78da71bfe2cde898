package io.osmia.itests.harness;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * A proxy on loopback for one port. Its connections can be closed, held, delayed and recorded, depending on the process
 * that opened them.
 */
public final class Proxy implements Closeable {

    /** What happens to existing and new connections. */
    public enum Fate {
        PASS,
        /** Connections are closed at once. */
        CLOSE,
        /**
         * Connections stay open without passing data, as when a cable is unplugged. Held data is passed on when the
         * fate changes to PASS.
         */
        HOLD
    }

    private final ServerSocket server;
    private final InetSocketAddress target;
    private final Function<Socket, Fate> rule;
    private final List<Link> links = new CopyOnWriteArrayList<>();
    private volatile Duration delay = Duration.ZERO;
    private volatile boolean recording;

    /**
     * @param rule decides about each connection when it is opened, and again at {@link #apply}
     */
    public Proxy(InetSocketAddress target, Function<Socket, Fate> rule) throws IOException {
        this.target = target;
        this.rule = rule;
        this.server = new ServerSocket();
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free()), 1024);
        Thread.ofVirtual().name("proxy-" + server.getLocalPort()).start(this::accept);
    }

    public Proxy(InetSocketAddress target) throws IOException {
        this(target, from -> Fate.PASS);
    }

    public String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** Applies the rule again to every open connection. */
    public void apply() {
        links.forEach(link -> link.fate(rule.apply(link.client())));
    }

    /** The open connections, the oldest first. */
    public List<Link> links() {
        return links.stream().filter(Link::isOpen).toList();
    }

    /** Delays the data in each direction. */
    public void delay(Duration each) {
        delay = each;
    }

    Duration delay() {
        return delay;
    }

    /** Records the data of all connections that are opened from now on. */
    public Proxy record() {
        recording = true;
        return this;
    }

    /** Whether any recorded connection has transferred these bytes in one direction. */
    public boolean saw(byte[] marker) {
        return links.stream().anyMatch(link -> link.saw(marker));
    }

    /** Number of recorded bytes in both directions. */
    public long recorded() {
        return links.stream().mapToLong(Link::recorded).sum();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket client = server.accept();
                Link link = new Link(this, client, target, recording);
                links.add(link);
                link.fate(rule.apply(client));
                link.start();
            } catch (IOException e) {
                if (!server.isClosed()) {
                    throw new IllegalStateException("proxy for " + target + " is broken", e);
                }
            }
        }
    }

    /** Removes a link that has ended, unless it was recorded. */
    void ended(Link link) {
        if (!link.isRecorded()) {
            links.remove(link);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        links.forEach(Link::end);
    }
}
