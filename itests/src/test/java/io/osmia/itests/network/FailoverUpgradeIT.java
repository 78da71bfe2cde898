package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Managers with default flags can fail over after an upgrade in any order. Level 4 stored the founder's raft address as 0.0.0.0. */
@EnabledIfSystemProperty(named = "osmia.released", matches = ".+")
@ExtendWith(NodeLogs.class)
class FailoverUpgradeIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void theyUpgradeWithTheFounderFirst() throws Exception {
        upgrade(1, 2, 3);
    }

    @Test
    void theyUpgradeWithAFollowerFirst() throws Exception {
        upgrade(2, 1, 3);
    }

    @Test
    void theyUpgradeWhenTheFounderIsDead() throws Exception {
        try (DefaultManagers cluster = new DefaultManagers(dir)) {
            startReleased(cluster);
            cluster.on(1).kill();
            cluster.upgrade(2);
            cluster.upgrade(3);
            cluster.awaitManagers();
            cluster.write();
            cluster.awaitStoredAddresses();
        }
    }

    private void upgrade(int... order) throws Exception {
        try (DefaultManagers cluster = new DefaultManagers(dir)) {
            startReleased(cluster);
            for (int host : order) {
                cluster.upgrade(host);
                cluster.awaitManagers();
                cluster.write(cluster.on(host));
            }
            cluster.awaitStoredAddresses();
            cluster.leader().kill();
            cluster.write();
        }
    }

    private static void startReleased(DefaultManagers cluster) throws IOException {
        cluster.all().forEach(node -> node.of(Path.of(System.getProperty("osmia.released"))));
        cluster.start();
        if (Boolean.getBoolean("osmia.released.level4")) {
            assertThat(DefaultManagers.storedMembers(cluster.on(2))).contains("0.0.0.0:4243");
        } else {
            cluster.awaitStoredAddresses();
        }
    }
}
