package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import io.osmia.itests.harness.Services;
import io.osmia.model.FeatureLevel;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The upgrade of three managers and a worker under load (rule 8.9). */
@ExtendWith(NodeLogs.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class RollingUpgradeIT {

    private static final int TASKS = 8;

    @TempDir(factory = OnDisk.class)
    private Path dir;

    @Test
    void noWriteIsLostAndNoTaskRestarts() throws Exception {
        Release release = Release.last();
        try (Cluster cluster = Cluster.in(dir)) {
            List<Node> managers = startReleased(cluster, release.launcher());
            Node first = managers.getFirst();
            Services.create(first, "steady", TASKS, "sleep", "100000");
            List<Task> tasks = cluster.awaitRunning(TASKS, Node.SOON);
            assertThat(tasks.stream().map(Task::getNodeId).distinct()).hasSize(4);
            var processes = cluster.processes();
            assertThat(processes).hasSize(TASKS);

            SteadyWrites writes = new SteadyWrites(managers, Duration.ofMillis(50));
            try (writes) {
                upgrade(cluster, first, writes);
                assertThat(cluster.leader()).as("the leader is not upgraded yet").isNotSameAs(first);
                assertThat(first.cli("node", "ls").out()).containsPattern("m1 .* " + FeatureLevel.RELEASE)
                        .containsPattern("m2 .* " + release.name());

                // The previous release leads again after the migrations.
                for (Node leader : List.of(first, managers.get(1))) {
                    cluster.leadBy(leader);
                    awaitWrites(cluster, writes);
                }
                upgrade(cluster, managers.get(2), writes);
                upgrade(cluster, managers.get(1), writes);
                upgrade(cluster, cluster.node("w1"), writes);
            }

            System.out.printf("RollingUpgradeIT: %d writes were acknowledged%n", writes.acknowledged());
            managers.forEach(manager -> assertThat(writes.missingOn(manager)).isEmpty());
            assertThat(first.tasks()).extracting(Task::getId)
                    .hasSameElementsAs(tasks.stream().map(Task::getId).toList());
            assertThat(first.running()).hasSize(TASKS);
            assertThat(cluster.processes()).isEqualTo(processes);
            theReleasedBuildRefuses(cluster.node("w1"), release.launcher());
        }
    }

    @Test // rule 8.9.4
    @LongTest
    void aNodeThatSkipsAReleaseIsRefusedUntilItIsUpgraded() throws Exception {
        Path old = Release.named("1.2.0").launcher();
        try (Cluster cluster = Cluster.in(dir)) {
            Node manager = cluster.add("m1").of(old).start();
            Node worker = cluster.newcomer("w1", cluster.tokens().getWorker()).of(old).start(cluster::awaitReady);
            manager.terminate();
            manager.of(Path.of(Distribution.launcher())).start();

            String refusal = "node w1 runs Osmia 1.2.0, which does not work with the leader's " + FeatureLevel.RELEASE
                    + "; upgrade the node to " + FeatureLevel.RELEASE;
            worker.awaitLog(refusal);
            Awaitility.await().atMost(Node.SOON)
                    .untilAsserted(() -> assertThat(manager.cli("status").out())
                            .containsIgnoringWhitespaces("The leader rejects the node: " + refusal));
            cluster.newcomer("m2", cluster.tokens().getManager()).of(old).launch();
            cluster.node("m2").awaitLog("does not work with the leader's " + FeatureLevel.RELEASE);

            worker.terminate();
            worker.of(Path.of(Distribution.launcher())).start(cluster::awaitReady);
        }
    }

    /** Starts the cluster with the released build; returns the managers. */
    private static List<Node> startReleased(Cluster cluster, Path released) throws Exception {
        Node first = cluster.add("m1").of(released).start();
        // A long heartbeat period, so that no node becomes DOWN during a slow restart.
        assertThat(first.cli("cluster", "update", "--heartbeat-period", "40s").code()).isZero();
        Node second = cluster.newcomer("m2", cluster.tokens().getManager()).of(released).start(cluster::awaitManager);
        Node third = cluster.newcomer("m3", cluster.tokens().getManager()).of(released).start(cluster::awaitManager);
        cluster.newcomer("w1", cluster.tokens().getWorker()).of(released).start(cluster::awaitReady);
        cluster.awaitAllReady();
        return List.of(first, second, third);
    }

    private static void upgrade(Cluster cluster, Node node, SteadyWrites writes) throws Exception {
        node.terminate();
        node.of(Path.of(Distribution.launcher())).launch();
        cluster.await("reports its new level", node, one -> FeatureLevel.of(one) == FeatureLevel.CURRENT);
        if (cluster.managers().contains(node)) {
            cluster.awaitManager(node);
        }
        awaitWrites(cluster, writes);
    }

    private static void awaitWrites(Cluster cluster, SteadyWrites writes) {
        cluster.awaitAllReady();
        int before = writes.acknowledged();
        Awaitility.await("writes go on").atMost(Node.SOON).until(() -> writes.acknowledged() > before + 20);
    }

    private static void theReleasedBuildRefuses(Node node, Path released) throws Exception {
        node.terminate();
        node.of(released).launch();
        assertThat(node.awaitEnd(Node.SOON)).isNotZero();
        assertThat(node.logText()).contains("the state directory is of format " + FeatureLevel.CURRENT);
    }
}
