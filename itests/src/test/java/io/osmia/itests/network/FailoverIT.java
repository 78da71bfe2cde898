package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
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

/** Managers with default flags on separate machines, where a wildcard address does not work by accident. */
@ExtendWith(NodeLogs.class)
class FailoverIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void theOthersElectALeaderWhenTheFounderIsKilled() throws Exception {
        try (DefaultManagers cluster = new DefaultManagers(dir)) {
            cluster.hosts.addPublicInterfaces();
            cluster.on(1).environment("OSMIA_NODE_OPTS", "");
            cluster.start();
            failOver(cluster);

            cluster.on(2).kill();
            awaitStatus(cluster.on(3), "No answer from n1 (10.0.5.1:4243), n2 (10.0.5.2:4243).",
                    "cluster recover --dry-run");
        }
    }

    @Test
    @LongTest
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void closedPortsAreAProblemAndAllManagersCanGetNewAddresses() throws Exception {
        try (DefaultManagers cluster = new DefaultManagers(dir)) {
            cluster.start();
            cluster.leadByFounder();
            cluster.hosts.sh(3, """
                    nft add table inet closed
                    nft add chain inet closed in '{ type filter hook input priority 0; }'
                    nft add rule inet closed in ip saddr 10.0.5.2 tcp dport 4242-4243 drop
                    """);
            awaitStatus(cluster.on(1), "node n2: The manager cannot reach n3 (10.0.5.3:4243), n3 (10.0.5.3:4242)");
            cluster.hosts.sh(3, "nft delete table inet closed");
            HostCluster.await("the problem ends",
                    () -> !cluster.on(1).cli("status").out().contains("manager-link-broken"));

            for (Node node : cluster.all()) {
                node.kill();
            }
            cluster.hosts.renumber();
            cluster.on(1).launch();
            awaitStatus(cluster.on(1), "No answer from", "10.0.5.2:4243", "10.0.5.3:4243", "cluster recover --dry-run");
            HostCluster.await("other commands name the managers", () -> cluster.on(1).cli("node", "ls").err()
                    .contains("no answer from the managers at 10.0.5.2:4243, 10.0.5.3:4243"));
            cluster.on(1).terminate();
            cluster.on(1).flag("--force-new-cluster").start();
            for (Node node : List.of(cluster.on(2), cluster.on(3))) {
                Files.move(node.stateDir().resolve("raft"), node.stateDir().resolve("raft.old"));
                node.withoutFlag("--join-addr", "10.0.5.1:4242").flag("--join-addr", "10.0.6.1:4242").launch();
            }
            cluster.awaitManagers();
            failOver(cluster);
        }
    }

    @Test
    @LongTest
    void aRestoredManagerIsReplacedByPromotedOnes() throws Exception {
        try (DefaultManagers cluster = new DefaultManagers(dir)) {
            Node first = cluster.on(1).start();
            String backup = dir.resolve("backup").toString();
            AskingAgain.cli(first, "cluster", "backup", "--plain", backup);
            first.kill();
            Files.move(first.stateDir(), dir.resolve("lost"));
            assertThat(
                    Distribution.osmia("cluster", "restore", "--state-dir", first.stateDir().toString(), backup).code())
                    .isZero();
            first.start();
            cluster.join(2, "worker");
            cluster.join(3, "worker");
            for (String name : List.of("n2", "n3")) {
                HostCluster.await(name + " has joined", () -> first.cli("node", "inspect", name).code() == 0);
                AskingAgain.cli(first, "node", "promote", name);
            }
            cluster.awaitManagers();
            failOver(cluster);
        }
    }

    @Test
    @LongTest
    void aFollowerShowsALostManagerAsUnreachableUntilItReturns() throws Exception {
        try (DefaultManagers cluster = new DefaultManagers(dir)) {
            cluster.start();
            cluster.leadByFounder();
            cluster.on(3).kill();
            awaitStatus(cluster.on(2), "2 of 3 reachable, leader n1", "2 of 3 ready");
            assertThat(cluster.on(2).cli("node", "ls").out()).containsPattern("n3 .*DOWN .*UNREACHABLE");
            cluster.on(3).launch();
            awaitStatus(cluster.on(2), "3 of 3 reachable");
        }
    }

    private static void awaitStatus(Node node, String... texts) {
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(node.cli("status").out()).contains(texts));
    }

    private static void failOver(DefaultManagers cluster) throws Exception {
        cluster.leadByFounder();
        cluster.awaitStoredAddresses();
        cluster.on(1).kill();
        cluster.write();
    }
}
