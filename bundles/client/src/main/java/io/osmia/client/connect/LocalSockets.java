package io.osmia.client.connect;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the control sockets of this machine. */
public final class LocalSockets {

    private static final Path TABLE = Path.of("/proc/net/unix");
    /** The flags of a listening socket in that table; below, the indexes of the columns for flags and path. */
    private static final String LISTENS = "00010000";
    private static final int FLAGS = 3;
    private static final int PATH = 7;

    private LocalSockets() {}

    /** The first socket that answers, else the first that exists, else the first. */
    static Path running(List<Path> places) {
        List<Path> there = places.stream().filter(Files::exists).toList();
        return Stream.concat(there.stream().filter(path -> there.size() > 1 && answers(path)), there.stream())
                .findFirst()
                .orElse(places.getFirst());
    }

    /** Whether a process listens; a node that was killed leaves its socket behind. */
    private static boolean answers(Path socket) {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.configureBlocking(false);
            channel.connect(UnixDomainSocketAddress.of(socket));
            return true;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /** Whether the Debian package is installed, whose node systemd starts. */
    public static boolean hasUnit() {
        return Files.exists(Path.of("/usr/lib/systemd/system/osmia.service"));
    }

    /** The control sockets of all running nodes of this machine, of any user. */
    public static List<Path> listening() {
        try {
            return listening(Files.readAllLines(TABLE, StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            return List.of();
        }
    }

    static List<Path> listening(List<String> table) {
        return table.stream()
                .map(line -> line.split(" +", PATH + 1))
                .filter(fields -> fields.length > PATH && fields[FLAGS].equals(LISTENS))
                .map(fields -> fields[PATH])
                .filter(path -> path.startsWith("/") && path.endsWith("/osmia.sock"))
                .map(path -> Path.of(new String(path.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)))
                .distinct()
                .sorted()
                .toList();
    }
}
