package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.HostProcesses;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Configuration files as users write them, and their changes while the node runs. */
class SettingsIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void aChangedFileHoldsWithoutARestartAndTasksRunOn() throws Exception {
        Path state = dir.resolve("node");
        Path file = Files.createDirectories(state.resolve("conf")).resolve("io.osmia.executor.process.cfg");
        Files.writeString(file, "\uFEFF# Ours\r\nEnabled = Yes  # for now\r\nlog.max.bytes = 64M\r\n");

        try (Node node = new Node(state).withoutFlag("--allow-host-processes").start()) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(state))).isEqualTo("rwx------");
            succeeds(node, "service", "create", "--name", "s", "--image", "osmia/host", "--command", "sleep",
                    "--args", "100000", "--wait");
            Map<String, HostProcesses.Identity> processes = HostProcesses.live(state);
            assertThat(processes).hasSize(1);

            Files.writeString(file, "enabled = yes\nmode = isolatd\n");
            node.awaitLog(file + ": mode must be one of plain, isolated, auto, not 'isolatd' (line 2)");
            Files.writeString(file, "enabled = yes\nmode = plain\nlog.max.bytes = 1M\n");
            succeeds(node, "service", "scale", "s=2");
            node.awaitRunning(2, Node.SOON);

            assertThat(HostProcesses.live(state)).hasSize(2).containsAllEntriesOf(processes);
        }
    }

    private static void succeeds(Node node, String... words) throws Exception {
        Distribution.Result result = node.cli(words);
        assertThat(result.code()).as(result.err()).isZero();
    }
}
