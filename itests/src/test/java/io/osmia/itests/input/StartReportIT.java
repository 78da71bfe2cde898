package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What a node tells a unit with {@code Type=notify}, over the socket and by its exit code. */
@ExtendWith(NodeLogs.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class StartReportIT {

    private static final String RECEIVER = """
            $| = 1;
            my $s = IO::Socket::UNIX->new(Type => SOCK_DGRAM, Local => $ARGV[0]) or die $!;
            while (defined $s->recv(my $message, 500)) { print "$message\\n" }""";

    @TempDir(factory = OnDisk.class)
    Path dir;

    private Path socket;
    private Process receiver;

    @BeforeEach
    void listen(@TempDir Path shortPath) throws IOException {
        socket = shortPath.resolve("notify");
        receiver = new ProcessBuilder("perl", "-MIO::Socket", "-e", RECEIVER, socket.toString())
                .redirectOutput(dir.resolve("messages").toFile()).start();
        Awaitility.await().atMost(Node.SOON).until(() -> Files.exists(socket));
    }

    @AfterEach
    void end() {
        receiver.destroyForcibly();
    }

    private void launch(Node node) throws IOException {
        node.inJvm(false).environment("NOTIFY_SOCKET", socket.toString()).launch();
    }

    private void awaitStarts(int count) {
        Awaitility.await().atMost(Node.SOON)
                .untilAsserted(() -> assertThat(Files.readAllLines(dir.resolve("messages")))
                        .filteredOn("READY=1"::equals).hasSize(count));
    }

    @Test
    void aSignalAsksForARestartAndAMissingUnlockKeyForNone() throws Exception {
        try (Node node = new Node(dir.resolve("node"), "--autolock")) {
            launch(node);
            awaitStarts(1);
            assertThat(node.cli("node", "ls").code()).isZero();
            assertThat(node.terminate()).isEqualTo(143);

            launch(node);
            assertThat(node.awaitEnd(Node.SOON)).isEqualTo(78);
            awaitStarts(1);
        }
    }

    @LongTest
    @Test
    void nodesStartWithoutALeaderAndANodeThatLeavesAsksForNoRestart() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node first = cluster.found("m1");
            Node second = cluster.joinManager("m2");
            Node worker = cluster.joinWorker("w");
            for (Node node : List.of(worker, second, first)) {
                node.terminate();
            }
            launch(worker);
            awaitStarts(1);
            launch(first);
            awaitStarts(2);

            assertThat(Distribution.osmia("node", "leave", "--state-dir", worker.stateDir().toString()).code())
                    .isZero();
            assertThat(worker.awaitEnd(Node.SOON)).isZero();
        }
    }
}
