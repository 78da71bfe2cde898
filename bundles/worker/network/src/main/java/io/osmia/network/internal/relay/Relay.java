package io.osmia.network.internal.relay;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * The main class of the relay. One thread stays in the machine's namespace, where it opens the IPv6 ports. The other enters the gateway
 * and connects from there, so it has source addresses that neither tasks nor programs of the machine have.
 *
 * <p>The node connects to {@link #CONTROL_PORT} on the gateway's loopback. It may send the wanted ports, one in each line, followed by
 * {@link #END}; it always gets the open ones. The relay exits when no port is wanted, and when its gateway is gone.
 */
public final class Relay {

    static final int CONTROL_PORT = 6;
    static final String END = "end";

    private static final Duration UPKEEP = Duration.ofSeconds(10);
    private static final int BACKLOG = 4096;

    private final Selector selector;

    /** By {@link RelayedPort#socket}; only for the main thread. */
    private final Map<String, SelectionKey> listeners = new HashMap<>();

    private Relay(Selector selector) {
        this.selector = selector;
    }

    /** @param arguments the file of the gateway's namespace */
    public static void main(String[] arguments) throws IOException {
        // The node starts a new relay, but only if this one is gone as a whole.
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        // The JDK looks for IPv6 when it opens its first channel; that must not happen in the gateway.
        DatagramChannel.open().close();
        Relay relay = new Relay(Selector.open());
        CompletableFuture<ServerSocketChannel> control = new CompletableFuture<>();
        Thread.ofPlatform().name("relay").daemon().start(() -> relay.forward(Path.of(arguments[0]), control));
        relay.obey(control.join());
    }

    private void forward(Path gateway, CompletableFuture<ServerSocketChannel> control) {
        try {
            SystemCalls.enter(gateway);
            ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.INET);
            SystemCalls.descriptor(server); // an unsuitable Java fails at the start, where the node reports it
            control.complete(server.bind(new InetSocketAddress("127.0.0.1", CONTROL_PORT)));
            Sessions sessions = new Sessions();
            while (Files.exists(gateway) && Files.isSameFile(gateway, Path.of("/proc/thread-self/ns/net"))) {
                long start = System.nanoTime();
                sessions.expire(start);
                while (System.nanoTime() - start < UPKEEP.toNanos()) {
                    selector.select(sessions::handle, UPKEEP.toMillis());
                }
            }
            System.exit(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void obey(ServerSocketChannel control) {
        boolean wanted = true;
        while (wanted) {
            try (Socket node = control.accept().socket()) {
                List<String> lines =
                        new String(node.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).lines().toList();
                if (!lines.isEmpty() && lines.getLast().equals(END)) {
                    listen(lines.subList(0, lines.size() - 1).stream().map(RelayedPort::parse).toList());
                    wanted = lines.size() > 1;
                }
                if (!wanted) {
                    control.close();
                }
                String open = listeners.values().stream().map(key -> ((RelayedPort) key.attachment()).line())
                        .collect(Collectors.joining("\n"));
                node.getOutputStream().write(open.getBytes(StandardCharsets.US_ASCII));
            } catch (IOException e) {
                // The node has stopped meanwhile, or asks again.
            }
        }
    }

    /** Open connections stay when their port is closed, as they do on IPv4. */
    private void listen(List<RelayedPort> ports) {
        Map<String, SelectionKey> former = new HashMap<>(listeners);
        listeners.clear();
        for (RelayedPort port : ports) {
            try {
                SelectionKey key = former.remove(port.socket()) instanceof SelectionKey open ? open : open(port);
                key.attach(port);
                listeners.put(port.socket(), key);
            } catch (IOException e) {
                // The node misses the port in the answer, and reports it.
            }
        }
        former.values().forEach(key -> SystemCalls.close(key.channel()));
        selector.wakeup();
    }

    /** Binds one address and not all, since the answer to a datagram has to come from the address that was asked. */
    private SelectionKey open(RelayedPort port) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.ofLiteral(port.address()), port.port());
        SelectableChannel channel = port.protocol().equals("tcp") ? ServerSocketChannel.open() : DatagramChannel.open();
        try {
            channel.configureBlocking(false);
            return channel instanceof ServerSocketChannel server
                    ? server.bind(address, BACKLOG).register(selector, SelectionKey.OP_ACCEPT, port)
                    : ((DatagramChannel) channel).bind(address).register(selector, SelectionKey.OP_READ, port);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }
}
