package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Jcmd;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.VendorProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The archetype's admission policy, notifier, secret provider, controller and command on three nodes. */
@LongTest
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class FiveKindsIT {

    private static final List<String> MODULES = List.of("admission", "controller", "notifier", "secrets");
    private static final int SWAPS = 100;

    @TempDir(factory = OnDisk.class)
    Path dir;

    private Path project;
    private Node leader;

    @Test
    void theyAreUpdatedUnderLoadAndRolledBackAndLeaveNoClassLoader() throws Exception {
        project = VendorProject.buildArchetype(dir, MODULES);
        try (Cluster cluster = Cluster.inJvm(dir.resolve("c"))) {
            leader = cluster.foundAsProcess("m1");
            cluster.joinWorker("w1");
            cluster.joinWorker("w2");
            cluster.awaitAllReady();
            assertThat(leader.logText()).as("unused add-ons are not loaded").doesNotContain("osmia-addon-");
            change("install --all", "1.0.0");
            useEachKind();
            cluster.awaitRunning(3, Node.SOON);
            var processes = cluster.processes();

            AtomicBoolean over = new AtomicBoolean();
            CompletableFuture<Void> load = CompletableFuture.runAsync(() -> {
                for (int i = 0; !over.get(); i++) {
                    run("service update web --label-add round=" + i);
                    assertThat(forbiddenCreation()).contains("a version");
                }
            });
            try {
                change("update --all", "2.0.0");
                assertThat(run("plugin ls --all").lines().filter(line -> line.matches(".*sample-.* 2.0.0 +active.*")))
                        .hasSize(12);
                MODULES.forEach(module -> run("plugin rollback --all sample-" + module));
            } finally {
                over.set(true);
            }
            load.join();
            assertThat(run("plugin ls --all").lines().filter(line -> line.matches(".*sample-.* 1.0.0 +active.*")))
                    .hasSize(12);

            for (int round = 0; round < SWAPS / MODULES.size(); round++) {
                change("update", "3.0." + round);
                assertThat(forbiddenCreation()).contains("a version");
                run("sample add missing-" + round);
                run("alert test file");
                run("secret create other-" + round + " --driver sample");
            }
            run("sample add the-last");
            Awaitility.await().atMost(Node.SOON).until(() -> leader.cli("problem", "ls").out().contains("the-last"));
            for (String type : List.of("TagPolicy", "RequiredServices", "LogFileNotifier", "FolderSecrets")) {
                Awaitility.await().atMost(Node.SOON).untilAsserted(
                        () -> assertThat(Jcmd.loaders(leader.process(), "com.example." + type)).as(type).isOne());
            }
            assertThat(cluster.processes()).isEqualTo(processes);
        }
    }

    private void useEachKind() throws IOException {
        Files.writeString(Files.createDirectories(dir.resolve("etc/sample/secrets")).resolve("db"), "password");
        run("secret create db --driver sample");
        run("service create --name web --replicas 3 --env-secret PW=db osmia/host sleep 100000");
        run("plugin set sample-controller period=1");
        run("alert add file " + dir.resolve("alerts") + " --notifier sample");
        run("alert test file");
        assertThat(dir.resolve("alerts")).isNotEmptyFile();
    }

    private String forbiddenCreation() {
        return leader.cli("service create --name bad --label stage=production osmia/host true".split(" ")).err();
    }

    private void change(String command, String version) throws IOException {
        for (String module : MODULES) {
            Path built = project.resolve(module + "/target/sample-" + module + ".jar");
            run("plugin " + command + " "
                    + Files.write(dir.resolve(module + ".jar"), PluginJars.withVersion(built, version)));
        }
    }

    private String run(String line) {
        Distribution.Result result = leader.cli(line.split(" "));
        assertThat(result.code()).as("%s: %s", line, result.err()).isZero();
        return result.out();
    }
}
