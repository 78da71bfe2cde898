package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.CreateConfigRequest;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Managers with default flags, whose connections die without notice (rule 8.11). */
@ExtendWith(NodeLogs.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class DeadConnectionsIT {

    private static final Duration MEMORY = Duration.ofSeconds(8);
    private static final Duration RECOVERY = Duration.ofSeconds(10);

    private DefaultManagers cluster;
    private ForgetfulFirewall firewall;

    @BeforeEach
    void start(@TempDir(factory = OnDisk.class) Path dir) throws Exception {
        cluster = new DefaultManagers(dir);
        firewall = new ForgetfulFirewall(cluster.hosts, MEMORY);
        cluster.on(3).flag("--allow-host-processes");
        cluster.start();
        // Each manager has stood for election once, so each has its connections for votes.
        for (int host : List.of(2, 3, 1)) {
            AskingAgain.cli(cluster.leader(), "cluster", "leader", cluster.on(host).id().orElseThrow());
            cluster.awaitManagers();
        }
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void afterAQuietSpellATaskIsReplacedAndSoIsTheLeader() throws Exception {
        Node third = cluster.on(3);
        AskingAgain.cli(third, "service", "create", "--name", "idle", "--restart-delay", "1ms", "osmia/host", "sleep",
                "9999");
        third.awaitRunning(1, Node.SOON);
        Task first = third.running().getFirst();

        firewall.awaitExpiry();
        ProcessHandle.of(first.getStatus().getContainer().getPid()).orElseThrow().destroyForcibly();
        HostCluster.await("another task",
                () -> third.running().stream().anyMatch(task -> !task.getId().equals(first.getId())));
        cluster.write();

        Node leader = cluster.leader();
        firewall.forgetAll();
        leader.kill();
        cluster.running().forEach(DeadConnectionsIT::awaitWrite);
    }

    @Test
    @LongTest
    void writesSucceedWithinTenSecondsAfterEachFault() throws Exception {
        firewall.awaitExpiry();
        assertRecovery("a quiet spell");

        firewall.forgetAll();
        assertRecovery("all connections were forgotten");

        for (int seconds : List.of(8, 70)) {
            cluster.awaitManagers();
            cluster.hosts.onBridge("ip link set br0 down");
            Awaitility.await().during(Duration.ofSeconds(seconds)).atMost(Node.SOON)
                    .until(() -> cluster.running().size() == 3);
            cluster.hosts.onBridge("ip link set br0 up");
            assertRecovery("all links were down for " + seconds + " s");
        }

        cluster.awaitManagers();
        Node leader = cluster.leader();
        firewall.forgetAll();
        cluster.unplug(leader);
        leader.kill();
        assertRecovery("all connections were forgotten, and the leader was lost");
    }

    @Test
    @LongTest
    void aLeaderWhoseLargePacketsAreDroppedIsAProblemAndGivesWay() throws Exception {
        Node leader = cluster.leadByFounder();
        cluster.hosts.onBridge("nft add rule ip firewall forward ip saddr 10.0.5.1 meta length gt 1400 drop");
        CompletableFuture<?> large = CompletableFuture.runAsync(
                () -> leader.cli("node", "update", "--label-add", "large=" + "x".repeat(3_000), "n1"),
                Thread::startVirtualThread);

        for (Node manager : cluster.all()) {
            HostCluster.await("the problem",
                    () -> manager.cli("status", "--check").out().matches("(?s)CRITICAL.*commits no changes.*"));
        }
        HostCluster.await("another leader", () -> cluster.leader() != leader);
        large.join();
        awaitWrite(cluster.on(2));
        for (Node manager : cluster.all()) {
            HostCluster.await("the end of the problem", () -> !manager.cli("status").out().contains("leader-stalled"));
        }
    }

    private void assertRecovery(String fault) {
        long start = System.nanoTime();
        cluster.running().forEach(DeadConnectionsIT::awaitWrite);
        Duration taken = Duration.ofNanos(System.nanoTime() - start);
        System.out.println(
                "DeadConnectionsIT: " + fault + ": each manager has taken a write after " + taken.toMillis() + " ms");
        assertThat(taken).as(fault).isLessThan(RECOVERY);
    }

    /** A write that has entered a dead connection fails with an unknown outcome, so a client makes another one. */
    private static void awaitWrite(Node through) {
        HostCluster.await("a write", () -> through.control().createConfig(CreateConfigRequest.newBuilder()
                .setSpec(ConfigSpec.newBuilder()
                        .setAnnotations(Annotations.newBuilder().setName("c" + System.nanoTime()))
                        .setData(ByteString.copyFromUtf8("x")))
                .build()).hasConfig());
    }
}
