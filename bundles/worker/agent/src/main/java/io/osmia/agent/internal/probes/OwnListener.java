package io.osmia.agent.internal.probes;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the socket on which a task listens in the network of the machine. There, any other program could have the port, such as the
 * task's predecessor. Not thread-safe.
 */
final class OwnListener {

    // The columns of /proc/net/tcp.
    private static final int LOCAL_ADDRESS = 1;
    private static final int STATE = 3;
    private static final int INODE = 9;
    private static final String LISTEN = "0A";

    /** @param socket the target of the descriptor's link */
    private record Found(Path descriptor, String socket, InetAddress address) {}

    private final int port;
    private @Nullable Found last;

    OwnListener(int port) {
        this.port = port;
    }

    /** @throws IOException unless the process or one of its descendants listens on the port */
    InetAddress address(long pid) throws IOException {
        if (last == null || !target(last.descriptor()).equals(last.socket())) {
            last = search(pid);
        }
        return last.address();
    }

    private Found search(long pid) throws IOException {
        Map<String, InetAddress> sockets = listeners(Path.of("/proc/self/net/tcp"));
        sockets.putAll(listeners(Path.of("/proc/self/net/tcp6")));
        if (sockets.isEmpty()) {
            throw new ConnectException();
        }
        return ProcessHandle.of(pid).stream().flatMap(first -> Stream.concat(Stream.of(first), first.descendants()))
                .flatMap(process -> find(process, sockets).stream()).findFirst()
                .orElseThrow(() -> new IOException("port " + port + " belongs to another program of the machine"));
    }

    private static Optional<Found> find(ProcessHandle process, Map<String, InetAddress> sockets) {
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/fd"))) {
            for (Path descriptor : descriptors) {
                String socket = target(descriptor);
                if (sockets.get(socket) instanceof InetAddress address) {
                    return Optional.of(new Found(descriptor, socket, address));
                }
            }
            return Optional.empty();
        } catch (IOException | DirectoryIteratorException ended) {
            return Optional.empty();
        }
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closed) {
            return "";
        }
    }

    /** The addresses of the port's sockets. The kernel lists those that listen first. */
    private Map<String, InetAddress> listeners(Path table) throws IOException {
        Map<String, InetAddress> sockets = new HashMap<>();
        try (Stream<String> lines = Files.exists(table) ? Files.lines(table) : Stream.empty()) {
            for (String[] row : lines.skip(1).map(line -> line.strip().split(" +", -1))
                    .takeWhile(columns -> columns[STATE].equals(LISTEN)).toList()) {
                String[] local = row[LOCAL_ADDRESS].split(":", 2);
                if (HexFormat.fromHexDigits(local[1]) == port) {
                    sockets.put("socket:[" + row[INODE] + "]", parse(local[0]));
                }
            }
        }
        return sockets;
    }

    /** The table prints an address as words in the machine's byte order. */
    private static InetAddress parse(String hex) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(hex.length() / 2).order(ByteOrder.nativeOrder());
        bytes.asIntBuffer().put(ByteBuffer.wrap(HexFormat.of().parseHex(hex)).asIntBuffer());
        return InetAddress.getByAddress(bytes.array());
    }
}
