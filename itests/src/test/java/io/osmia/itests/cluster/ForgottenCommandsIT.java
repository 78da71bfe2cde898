package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Link;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Long commands whose connection, or that of their task's node, is forgotten. */
@LongTest
@ExtendWith(NodeLogs.class)
class ForgottenCommandsIT {

    @TempDir(factory = OnDisk.class)
    private Path dir;

    private final List<Process> commands = new ArrayList<>();

    @AfterEach
    void end() {
        commands.forEach(Process::destroyForcibly);
    }

    @Test
    void eventsLogsAndWaitsGoOnAndExecEnds() throws Exception {
        try (Cluster cluster = Cluster.behindProxies(dir)) {
            Node manager = cluster.found("m1", "--availability", "drain");
            cluster.joinWorker("w1");
            Path input = Files.writeString(dir.resolve("input"), "first\n");
            AskingAgain.cli(manager, "service", "create", "--name", "tail", "osmia/host", "sh", "-c",
                    "while sleep 1; do cat " + input + "; done");
            manager.awaitRunning(1, Node.SOON);
            List<String> remote = List.of("--host", cluster.apiAddress(manager), "--certificates",
                    manager.stateDir() + "/certificates");

            start("events", remote, "events", "--filter", "type=network");
            start("logs", remote, "service", "logs", "-f", "tail");
            awaitOutput("logs", "first");
            Process wait = start("wait", remote, "service", "create", "--name", "late", "--constraint",
                    "node.labels.late==yes", "--wait", "osmia/host", "sleep", "9999");
            awaitOutput("wait", "no suitable node");
            Process exec = start("exec", List.of("--socket", manager.socket().toString()), "task", "exec", "tail.1",
                    "sh", "-c", "echo begun; exec sleep 9999");
            awaitOutput("exec", "begun");

            cluster.apiProxy(manager).links().forEach(Link::forget);
            AskingAgain.cli(manager, "network", "create", "meanwhile");
            AskingAgain.cli(manager, "node", "update", "--label-add", "late=yes", "w1");
            Files.writeString(input, "second\n");

            awaitOutput("events", "meanwhile");
            awaitOutput("logs", "second");
            assertThat(wait.onExit().thenApply(Process::exitValue)).succeedsWithin(Node.SOON).isEqualTo(0);
            awaitOutput("exec", "disconnected while");
            assertThat(exec.waitFor()).isNotZero();
            assertThat(manager.logText()).doesNotContain("is DOWN");
        }
    }

    private Process start(String name, List<String> manager, String... words) throws IOException {
        List<String> line = new ArrayList<>(List.of(Distribution.launcher()));
        line.addAll(manager);
        line.addAll(List.of(words));
        commands.add(
                new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(dir.resolve(name).toFile()).start());
        return commands.getLast();
    }

    private void awaitOutput(String name, String text) {
        Awaitility.await(name).atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(dir.resolve(name)).content().contains(text));
    }
}
