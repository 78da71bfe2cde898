package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Faketime;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import io.osmia.itests.problems.Operator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Machines that go, are replaced, get another address, or have a wrong clock. */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ChangingMachinesIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofSeconds(1)).untilAsserted(assertion);
    }

    private static String osmia(Node node, String words) {
        return new Operator(node).runs(words);
    }

    @Test
    void deadNodesGoUnlessTheyHoldDataOrAreManagersWithoutAReplacement() throws Exception {
        try (PrivateDocker engine = PrivateDocker.start(); Cluster cluster = Cluster.inJvm(dir)) {
            Node leader = cluster.found("a");
            cluster.joinManager("b");
            cluster.joinManager("dead-manager").terminate();
            Files.writeString(
                    Files.createDirectories(dir.resolve("holder/conf")).resolve("io.osmia.executor.docker.cfg"),
                    "host = " + engine.host());
            Node holder = cluster.joinWorker("holder", "--executor", "docker");
            osmia(leader, "service create --wait --name db --constraint node.role==worker --volume data:/data "
                    + engine.image() + " sleep 1000");
            holder.terminate();
            cluster.joinWorker("dead-worker").terminate();
            osmia(leader, "plugin set retire minutes=1 managers=3");
            eventually(() -> assertThat(osmia(leader, "node ls")).doesNotContain("dead-worker"));
            assertThat(osmia(leader, "node ls")).containsPattern("dead-manager.*UNREACHABLE");

            cluster.joinManager("replacement");
            eventually(() -> assertThat(osmia(leader, "node ls")).doesNotContain("dead-manager").contains("holder"));
            assertThat(osmia(leader, "problem ls")).contains("node-kept");
        }
    }

    @Test
    void aWorkerFollowsTheOnlyManagerToItsNewAddressAndItsClockIsWatched() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node manager = cluster.found("m");
            Node worker = cluster.joinWorker("w");
            String former = cluster.apiAddress(manager);
            Services.createOnWorkers(manager, "web", 1, "sleep", "1000");
            String task = cluster.awaitRunning(1, Node.SOON).getFirst().getId();
            manager.terminate();
            worker.terminate();
            cluster.move(manager);

            Faketime.shift(worker.inJvm(false), "+2m").withoutFlag("--join-addr", former)
                    .flag("--join-addr", cluster.apiAddress(manager)).launch();
            worker.awaitLog("no session with a manager");
            manager.start();
            eventually(() -> assertThat(osmia(manager, "problem ls")).contains("clock-off", "ahead of"));
            assertThat(cluster.awaitRunning(1, Node.SOON).getFirst().getId()).isEqualTo(task);
        }
    }
}
