package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The output of tasks on several nodes, as someone on another machine sees it. */
@ExtendWith(NodeLogs.class)
class ClusterLogsIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    @DisplayName("rule 9.1: logs of two nodes in one stream, also when one of them is killed")
    void theOutputOfAllNodesIsInOneStream() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node manager = cluster.found("node-1");
            Node worker = cluster.joinWorker("node-2");
            cluster.awaitAllReady();
            Services.create(manager, "talk", 2, "sh", "-c", "echo begins; while sleep 1; do echo goes on; done");
            cluster.awaitRunning(2, Node.SOON);

            Awaitility.await("lines of both nodes").atMost(Node.SOON).untilAsserted(() -> {
                Distribution.Result result = manager.cli(command(cluster, manager));
                assertThat(result.out()).containsPattern("talk\\.\\d@node-1❯ begins\n");
                assertThat(result.out()).containsPattern("talk\\.\\d@node-2❯ begins\n");
                assertThat(result.err()).isEmpty();
                assertThat(result.code()).isZero();
            });

            Path followed = dir.resolve("followed");
            Process following = follow(followed, command(cluster, manager, "--follow", "--tail", "1"));
            try {
                awaitText(followed, "talk\\.\\d@node-2❯ goes on\n");
                worker.terminate();
                awaitText(followed, "(?s)talk\\.1@node-1❯ .*talk\\.2@node-1❯ |talk\\.2@node-1❯ .*talk\\.1@node-1❯ ");
                assertThat(following.isAlive()).isTrue();
            } finally {
                following.destroyForcibly();
            }

            Distribution.Result incomplete = Distribution.osmia(command(cluster, manager));
            assertThat(incomplete.err()).contains("node node-2 is not available");
            assertThat(incomplete.code()).isEqualTo(1);
        }
    }

    /** The command that reads the logs over the network, with the certificates of a manager. */
    private static String[] command(Cluster cluster, Node manager, String... flags) {
        List<String> words = new ArrayList<>(List.of(
                "--host", cluster.apiAddress(manager),
                "--certificates", manager.stateDir().resolve("certificates").toString(),
                "service", "logs"));
        words.addAll(List.of(flags));
        words.add("talk");
        return words.toArray(String[]::new);
    }

    private static Process follow(Path out, String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of(Distribution.launcher()));
        command.addAll(List.of(words));
        return new ProcessBuilder(command)
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectOutput(out.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(out.resolveSibling("followed.err").toFile()))
                .start();
    }

    private static void awaitText(Path file, String pattern) {
        Awaitility.await(pattern + " in " + file)
                .atMost(Node.SOON)
                .untilAsserted(() -> assertThat(Files.readString(file)).containsPattern(pattern));
    }
}
