package io.osmia.client.connect;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The choice of a local node's socket when the user names none. The test creates all sockets itself. */
class LocalSocketsTest {

    private Path folder;

    @BeforeEach
    void makeFolder() throws IOException {
        folder = Files.createTempDirectory("osmia-here"); // JUnit's path may be too long for a socket
    }

    @AfterEach
    void removeFolder() throws IOException {
        try (var files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        }
    }

    private ServerSocketChannel listen(String name) throws IOException {
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(folder.resolve(name)));
    }

    @Test
    void theFirstPlaceWhereANodeRunsIsMeant() throws IOException {
        List<Path> places = List.of(folder.resolve("usual"), folder.resolve("quickstart"), folder.resolve("other"));
        assertThat(LocalSockets.running(places)).isEqualTo(places.getFirst());
        listen("usual").close(); // the file stays, as after kill -9
        assertThat(LocalSockets.running(places)).isEqualTo(places.getFirst());
        try (ServerSocketChannel quickstart = listen("quickstart"); ServerSocketChannel other = listen("other")) {
            assertThat(quickstart.isOpen() && other.isOpen()).isTrue();
            assertThat(LocalSockets.running(places)).isEqualTo(places.get(1));
        }
    }

    @Test
    void quickstartCountsIfItsSocketIsTheUsersOwn() throws IOException {
        Map<String, String> environment = Map.of("XDG_STATE_HOME", folder.toString(), "HOME", "/nonexistent");
        Path socket = folder.resolve("osmia-quickstart/osmia.sock");
        assertThat(SocketPath.usual(environment)).hasSize(2).doesNotContain(socket);
        Files.createDirectories(socket.getParent());
        Files.createFile(socket);
        assertThat(SocketPath.usual(environment)).hasSize(3);
        assertThat(SocketPath.usual(environment).get(1)).isEqualTo(socket);
        assertThat(SocketPath.state(environment, "osmia")).isEqualTo(folder.resolve("osmia"));
    }

    @Test
    void aFlagGoesBeforeTheEnvironment() {
        Map<String, String> environment = Map.of("SWARM_SOCKET", "/a");
        assertThat(SocketPath.named(Path.of("/b"), environment)).contains(Path.of("/b"));
        assertThat(SocketPath.named(null, environment)).contains(Path.of("/a"));
        assertThat(SocketPath.named(null, Map.of("SWARM_SOCKET", ""))).isEmpty();
    }

    @Test
    void theKernelsTableNamesTheNodes() {
        assertThat(LocalSockets.listening(List.of(
                "Num       RefCount Protocol Flags    Type St Inode Path",
                "0000000000000000: 00000002 00000000 00010000 0001 01 21731 /srv/osm\u00c3\u00ac a/osmia.sock",
                "0000000000000000: 00000003 00000000 00000000 0001 03 21732 /srv/connected/osmia.sock",
                "0000000000000000: 00000002 00000000 00010000 0001 01 21733 @/abstract/osmia.sock",
                "0000000000000000: 00000002 00000000 00010000 0001 01 21734 /run/docker.sock",
                "0000000000000000: 00000002 00000000 00010000 0001 01 21735")))
                .containsExactly(Path.of("/srv/osm\u00ec a/osmia.sock"));
    }
}
