package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.wire.osmia.Concern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Plugins that differ between managers, or from the distribution, long after their change. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
class PluginDriftIT {

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static TierCluster tiers;
    private static Set<String> tasks;

    @BeforeAll
    static void start() throws IOException {
        tiers = new TierCluster(dir);
        tiers.start();
        tasks = tiers.tasks();
    }

    @AfterAll
    static void stop() {
        tiers.close();
    }

    @BeforeEach
    void agree() throws IOException {
        tiers.label("tier", "class");
        tiers.osmia("plugin update --all " + tiers.jar("tier"));
    }

    @AfterEach
    void noTaskHasStopped() {
        assertThat(tiers.tasks()).isEqualTo(tasks);
    }

    @Test
    void aLeaderWithAnotherEvaluatorKeepsTheTasksUntilTheCommandOfStatusIsRun() throws IOException {
        tiers.leadBy(tiers.cluster.node("m1"));
        assertThat(tiers.osmia("plugin update " + tiers.jar("class"))).contains("1 of 3 managers", "--all");
        tiers.label("class");
        tiers.awaitTrueStatus();
        assertThat(tiers.osmia("cluster what-if --down m3"))
                .contains("The managers have different versions of the plugin");

        tiers.leadBy(tiers.cluster.node("m2"));
        tiers.awaitTrueStatus();
        followAdvice("plugins-differ");
        assertThat(tiers.versions()).singleElement().asString().endsWith("class");
    }

    @Test
    void aRefusalOutlastsARestartUntilTheFileIsTouched() throws Exception {
        Node node = tiers.cluster.node("m3");
        tiers.label("tier");

        tiers.copy(node, tiers.jar("class"));
        tiers.restart(node);
        assertThat(tiers.versions()).hasSize(1);
        assertThat(node.cli("plugin", "ls").out()).containsPattern("refused .*would be stopped");

        tiers.leadBy(node);
        tiers.label("tier", "class");
        Files.setLastModifiedTime(node.stateDir().resolve("plugins/tier.jar"), FileTime.from(Instant.now()));
        Awaitility.await().atMost(Node.SOON).until(() -> TierCluster.version(node).endsWith("class"));
    }

    @Test
    void aRefusedUpdateThatContinuesReachesNoManagerUntilItIsHarmless() throws IOException {
        Node leader = tiers.cluster.node("m1");
        tiers.leadBy(leader);
        tiers.osmia("plugin update --node m3 " + tiers.jar("class")); // so m3 finds no further harm in the update
        tiers.label("tier");
        String jar = tiers.jar("class").toString();

        assertThat(leader.cli("plugin", "update", "--all", "--on-failure", "continue", jar).code()).isEqualTo(1);
        Awaitility.await().atMost(Node.SOON).untilAsserted(
                () -> assertThat(leader.cli("plugin", "ls").out()).containsPattern("wanted .*would be stopped"));
        assertThat(TierCluster.version(leader)).endsWith("tier");

        tiers.label("tier", "class");
        Awaitility.await().atMost(Node.SOON).until(() -> tiers.versions().size() == 1);
    }

    @Test
    void aRollbackOfAllNodesLeavesOutAVersionThatOneHasTried() throws IOException {
        Set<String> before = tiers.versions();
        tiers.osmia("plugin update --node m1 " + tiers.jar("class"));
        tiers.osmia("plugin update --all " + tiers.jar("tier"));
        Set<String> after = tiers.versions();

        assertThat(tiers.osmia("plugin rollback --all --dry-run tier")).doesNotContain("class");
        tiers.osmia("plugin rollback --all tier");
        assertThat(tiers.versions()).isEqualTo(before);
        tiers.osmia("plugin rollback --all tier");
        assertThat(tiers.versions()).isEqualTo(after);
    }

    @Test
    void aRollbackOfAStoppedUpdateLeadsToTheVersionOfTheOtherNodes() throws IOException {
        Set<String> before = tiers.versions();
        tiers.osmia("plugin update --node m2 " + tiers.jar("class"));
        tiers.osmia("plugin update --node m2 " + tiers.jar("tier"));

        tiers.osmia("plugin rollback --all --version " + TierCluster.version(tiers.cluster.node("m2")) + " tier");
        assertThat(tiers.versions()).isEqualTo(before);
    }

    @Test
    @LongTest
    void aJarThatHidesANewerShippedOneIsAProblem() throws IOException {
        tiers.osmia("plugin update --node m2 " + executor("9.0.0"));
        tiers.osmia("plugin update --all " + executor("9.1.0"));
        assertThat(tiers.osmia("plugin rollback --all process")).doesNotContain("9.0.0");

        tiers.osmia("plugin update --node m1 " + executor("1.1.0"));
        assertThat(followAdvice("plugin-outdated")).contains("1.1.0 overrides the shipped", "on m1");
    }

    private static Path executor(String version) throws IOException {
        return Files.write(dir.resolve("process.jar"),
                PluginJars.withVersion(PluginJars.shipped("osmia-executor-process.jar"), version));
    }

    /** Returns the reason of the problem, after its command has ended it. */
    private static String followAdvice(String code) {
        Concern problem = Awaitility.await().atMost(Node.SOON).until(() -> tiers.problem(code), Optional::isPresent)
                .orElseThrow();
        tiers.osmia(problem.getCommand().replaceFirst("osmia ", ""));
        Awaitility.await().atMost(Node.SOON).until(() -> tiers.problem(code).isEmpty());
        return problem.getReason();
    }
}
