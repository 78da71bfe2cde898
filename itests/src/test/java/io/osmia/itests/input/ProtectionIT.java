package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import io.osmia.itests.harness.Wanted;
import io.osmia.wire.swarmkit.ListTasksRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node and the tasks that compete with it for the machine. */
@ExtendWith(NodeLogs.class)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ProtectionIT {

    private static final Path GROUPS = Path.of("/sys/fs/cgroup");
    private static final boolean UNIFIED = Files.exists(GROUPS.resolve("cgroup.controllers"));

    /**
     * Not every root may lower an OOM score. So the node reads and writes a plain file in its place, and its children would inherit
     * the real score of 300.
     */
    private static final String ENTER = """
            echo 0 >"$0/cgroup.procs"
            echo 300 >/proc/$$/oom_score_adj
            mount --bind "$1" /proc/$$/oom_score_adj
            shift
            exec "$@"
            """;

    @TempDir(factory = OnDisk.class)
    Path dir;

    private Node node(String pid, String settings) throws IOException {
        Files.writeString(Files.createDirectories(dir.resolve("node/conf")).resolve(pid + ".cfg"), settings);
        return new Node(dir.resolve("node"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "isolated"})
    void aNodeProtectsItselfAndNeitherTasksNorHealthChecksNorExecsInheritThat(String mode) throws Exception {
        Wanted.root("control groups are made");
        Wanted.command("runc", "runc");
        Wanted.command("conmon", "conmon");
        String name = "osmia-protected-" + ProcessHandle.current().pid();
        Path group = Files.createDirectory(GROUPS.resolve(UNIFIED ? "" : "cpu").resolve(name));
        if (UNIFIED) {
            Files.writeString(GROUPS.resolve("cgroup.subtree_control"), "+cpu");
        }
        Path score = Files.writeString(dir.resolve("score"), "0");
        try (Node node = node("io.osmia.executor.process", "mode = " + mode)
                .by(List.of("unshare", "--mount", "sh", "-ec", ENTER, group.toString(), score.toString())).start()) {
            assertThat(score).hasContent("-900");
            assertThat(group.resolve(UNIFIED ? "cpu.weight" : "cpu.shares")).hasContent(UNIFIED ? "1000" : "10240");

            String unprotected = "grep -x 0 /proc/self/oom_score_adj && ! grep " + name + " /proc/self/cgroup";
            assertThat(node.cli("service", "create", "--name", "web", "--health-cmd", unprotected, "--health-interval",
                    "200ms",
                    "osmia/host", "sh", "-c", unprotected + " && exec sleep 1000").code()).isZero();
            node.awaitRunning(1, Node.SOON);
            Distribution.Result exec = node.cli("task", "exec", "web.1", "sh", "-c", unprotected);
            assertThat(exec.code()).as(exec.out() + exec.err()).isZero();

            assertThat(Distribution.osmia("node", "doctor", "--state-dir", node.stateDir().toString()).out())
                    .contains("choom -n -900 -p " + node.process().pid()).doesNotContain("CPUWeight");
        } finally {
            Awaitility.await("the group is empty").atMost(Node.SOON).ignoreExceptions()
                    .until(() -> Files.deleteIfExists(group));
        }
    }

    @Test
    void withoutEnoughMemoryATaskAboveItsReservationIsEvicted() throws Exception {
        try (Node node = node("io.osmia.space", "memory.evict.bytes = " + Long.MAX_VALUE).inJvm(true).start()) {
            String large = "dd if=/dev/zero bs=100M count=1 | sleep 1000";
            assertThat(node
                    .cli("service", "create", "--name", "reserved", "--reserve-memory", "100M", "osmia/host", "sh",
                            "-c", large)
                    .code()).isZero();
            node.awaitRunning(1, Node.SOON);
            Services.create(node, "leak", 1, "sh", "-c", large);

            Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
                assertThat(node.cli("status").out())
                        .containsIgnoringWhitespaces("task leak.1 was evicted for lack of memory");
                assertThat(errors(node, "leak"))
                        .contains("task: non-zero exit (137): evicted, because its node was running out of memory");
            });
            assertThat(errors(node, "reserved")).containsExactly("");
        }
    }

    private static List<String> errors(Node node, String service) {
        return node.control().listTasks(ListTasksRequest.getDefaultInstance()).getTasksList().stream()
                .filter(task -> task.getServiceAnnotations().getName().equals(service))
                .map(task -> task.getStatus().getErr()).toList();
    }

    @Test
    @LongTest
    void aMachineWithoutFreeCpusIsAProblemThatNamesTheTask() throws Exception {
        Wanted.allowed(Files.exists(Path.of("/proc/pressure/cpu")), "the kernel does not measure pressure");
        try (Node node = node("io.osmia.space", "pressure.seconds = 1").inJvm(true).start()) {
            Services.create(node, "quiet", 1, "sleep", "1000");
            // With the lowest priority, so that other tests keep their speed.
            Services.create(node, "spin", 1, "nice", "-n", "19", "sh", "-c",
                    "for i in $(seq $((4 * $(nproc)))); do while :; do :; done & done; wait");

            Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> assertThat(node.cli("status").out()).contains("node-pressure")
                            .containsIgnoringWhitespaces("waiting for a CPU; heaviest tasks: spin.1")
                            .doesNotContain("quiet.1"));
        }
    }
}
