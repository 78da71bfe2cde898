package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.executor.PauseImage;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.problems.Operator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** ARM64 under QEMU. */
@LongTest
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class Arm64IT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void aNodeJoinsRunsAndSignalsAProcessAndBecomesAManager() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Operator osmia = new Operator(cluster.found("m1"));
            osmia.runs("cluster update --heartbeat-period 60s");
            Node arm = cluster.newcomer("arm", cluster.tokens().getWorker()).inJvm(false)
                    .environment("OSMIA_JAVA_HOME", Prepared.arm64Java().toString());
            arm.launch();

            Path note = dir.resolve("note");
            osmia.runs(
                    "service create --name web --constraint node.platform.arch==aarch64 --stop-signal USR1 osmia/host sh -c",
                    "trap 'echo signalled >$0; exit' USR1; echo running >$0; sleep 1000 & wait", note.toString());
            await(arm, () -> assertThat(note).hasContent("running"));
            osmia.runs("service rm web");
            await(arm, () -> assertThat(note).hasContent("signalled"));

            osmia.runs("node promote arm");
            await(arm, () -> assertThat(osmia.tries("node ls").out()).containsPattern(" arm .* REACHABLE"));
            // With two managers, a write needs both.
            await(arm, () -> osmia.runs("cluster update --label-add written=yes"));
        }
    }

    private static void await(Node emulated, Runnable assertion) {
        Awaitility.await().atMost(Duration.ofMinutes(10)).pollInterval(Duration.ofSeconds(2))
                .failFast(() -> assertThat(emulated.isAlive()).as(emulated.logText()).isTrue())
                .untilAsserted(assertion::run);
    }

    @Test
    void thePauseProgramSleeps() throws Exception {
        Path archive = Files.write(dir.resolve("pause.tar"), PauseImage.archive("aarch64").orElseThrow());
        assertThat(Distribution.run(Map.of(), List.of("tar", "-C", dir.toString(), "-xf", archive.toString())).code())
                .isZero();
        Path calls = dir.resolve("calls");
        Process pause = new ProcessBuilder("qemu-aarch64-static", "-strace", dir + PauseImage.PROGRAM)
                .redirectError(calls.toFile()).start();
        try {
            // QEMU prints the result of a system call when that returns.
            Awaitility.await().atMost(Node.SOON).during(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(calls).content().matches("\\d+ ppoll\\([^=]*"));
            assertThat(pause.isAlive()).isTrue();
        } finally {
            pause.destroyForcibly().waitFor();
        }
    }
}
