package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import io.osmia.itests.harness.SmallDisk;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Rules 8.1.2, 8.1.3 and 8.6.4, with suspended processes and a frozen file system. */
@ExtendWith(NodeLogs.class)
class SlowManagersIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void aPauseOfTheLeaderOrOfItsFollowersCausesNoElection() throws Exception {
        try (Cluster cluster = Cluster.in(dir)) {
            Node leader = threeManagers(cluster);
            long term = leader.managerStatus().getTerm();

            pause(List.of(leader), Duration.ofSeconds(3));
            Services.create(leader, "first", 0, "true");
            pause(List.of(cluster.node("m2"), cluster.node("m3")), Duration.ofSeconds(3));
            Services.create(leader, "second", 0, "true");

            assertThat(leader.managerStatus().getTerm()).isEqualTo(term);
        }
    }

    @Test
    @LongTest
    void aPauseOfAllCountsAgainstNobodyButALeaderThatStaysSilentIsReplaced() throws Exception {
        try (Cluster cluster = Cluster.in(dir)) {
            Node leader = threeManagers(cluster);
            Services.create(leader, "web", 3, "sleep", "600");
            List<Task> tasks = cluster.awaitRunning(3, Node.SOON);
            long term = leader.managerStatus().getTerm();

            pause(cluster.nodes(), Duration.ofSeconds(20));
            Services.create(leader, "later", 3, "sleep", "600");
            assertThat(cluster.awaitRunning(6, Node.SOON)).containsAll(tasks);
            assertThat(leader.managerStatus().getTerm()).isEqualTo(term);

            leader.freeze();
            try {
                awaitSuccessor(cluster);
            } finally {
                leader.thaw();
            }
        }
    }

    @Test
    @LongTest
    void aLeaderWhoseDiskHangsHandsOverAndGetsNoTasks() throws Exception {
        try (SmallDisk disk = SmallDisk.make(dir, 256 << 20); Cluster cluster = Cluster.in(dir)) {
            Files.createSymbolicLink(dir.resolve("m1"), Files.createDirectory(disk.root().resolve("m1")));
            Node leader = threeManagers(cluster);
            Node other = cluster.node("m2");

            try (AutoCloseable _ = disk.freeze()) {
                AskingAgain.cli(other, "cluster", "update", "--task-history", "7");
                awaitSuccessor(cluster);
                awaitStatus(other, status -> status.contains("node m1: the disk of"));
                Services.create(other, "web", 3, "sleep", "600");
                other.awaitRunning(3, Node.SOON);
            }

            awaitStatus(other, status -> !status.contains("node m1:"));
            Services.create(cluster.leadBy(leader), "later", 0, "true");
        }
    }

    private static Node threeManagers(Cluster cluster) throws IOException {
        Node founder = cluster.found("m1");
        cluster.joinManager("m2");
        cluster.joinManager("m3");
        return cluster.leadBy(founder);
    }

    private static void pause(Collection<Node> nodes, Duration time) throws IOException, InterruptedException {
        for (Node node : nodes) {
            node.freeze();
        }
        LockSupport.parkNanos(time.toNanos()); // the length of the fault
        for (Node node : nodes) {
            node.thaw();
        }
    }

    private static void awaitSuccessor(Cluster cluster) {
        Awaitility.await("another leader").atMost(Node.SOON)
                .until(() -> leads(cluster.node("m2")) || leads(cluster.node("m3")));
    }

    private static boolean leads(Node node) {
        return node.managerStatus().getMember().getLeader();
    }

    private static void awaitStatus(Node node, Predicate<String> wanted) {
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(node.cli("status").out()).matches(wanted));
    }
}
