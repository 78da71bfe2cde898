package io.osmia.itests.problems;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Rules 8.6.6 and 8.6.7. */
@LongTest
@ExtendWith(NodeLogs.class)
class StalledLeaderIT {

    @TempDir(factory = OnDisk.class)
    private Path dir;

    @Test
    void whileTheDisksOfBothFollowersHangEachManagerReportsTheStallAndTheLeaderStays() throws Exception {
        try (SmallDisk disk = SmallDisk.make(dir, 512L << 20);
                Webhook webhook = new Webhook();
                Cluster cluster = Cluster.in(dir)) {
            Node leader = cluster.found("m1");
            for (String name : List.of("m2", "m3")) {
                Files.createSymbolicLink(dir.resolve(name), Files.createDirectory(disk.root().resolve(name)));
                cluster.joinManager(name);
            }
            AskingAgain.cli(leader, "alert", "add", "hook", webhook.url("hook"), "--after", "1s");
            cluster.nodes().forEach(manager -> manager.awaitLog("(osmia-addon-alerts.jar) is active"));
            long term = leader.managerStatus().getTerm();

            try (AutoCloseable _ = disk.freeze()) {
                assertThat(leader.cli("cluster", "update", "--task-history", "9").code()).isNotZero();
                for (Node manager : cluster.nodes()) {
                    soon().untilAsserted(() -> assertThat(manager.cli("status").out()).contains("leader-stalled"));
                    assertThat(manager.cli("status", "--check").code()).isEqualTo(2);
                }
                assertThat(Distribution.osmia("node", "doctor", "--state-dir", leader.stateDir().toString()).out())
                        .contains("PROBLEM: the leader commits no changes");
                soon().until(() -> told(webhook, "begun") == 3);
                soon().during(Duration.ofSeconds(10)).until(() -> leader.managerStatus().getTerm() == term);
                assertThat(leader.logText()).doesNotContain("elect another leader");
            }
            AskingAgain.cli(leader, "cluster", "update", "--task-history", "10");
            soon().until(() -> told(webhook, "ended") == 3);
            assertThat(told(webhook, "begun")).isEqualTo(3);
        }
    }

    private static long told(Webhook webhook, String list) {
        return webhook.received("hook").stream().filter(body -> body.get(list).toString().contains("leader-stalled"))
                .count();
    }

    private static ConditionFactory soon() {
        return Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofMillis(500));
    }
}
