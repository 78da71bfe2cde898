package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Managers with default flags can fail over after an upgrade. Level 4 stored the founder's raft address as 0.0.0.0. */
@ExtendWith(NodeLogs.class)
class FailoverUpgradeIT {

    private static final String LEVEL_4 = "level-4";

    @TempDir(factory = OnDisk.class)
    Path dir;

    /** {@code MachinesIT} begins with the followers. */
    @Test
    @LongTest
    void theLastReleaseIsUpgradedWithTheFounderFirst() throws Exception {
        upgrade(Release.last(), 1, 2, 3);
    }

    @Test
    @LongTest
    void level4IsUpgradedAtOnceWithoutItsFounder() throws Exception {
        try (DefaultManagers cluster = new DefaultManagers(dir)) {
            start(cluster, Release.named(LEVEL_4));
            for (int host = 1; host <= 3; host++) {
                cluster.on(host).kill();
            }
            cluster.upgrade(2);
            cluster.upgrade(3);
            cluster.awaitManagers();
            cluster.write();
            cluster.awaitStoredAddresses();
        }
    }

    private void upgrade(Release release, int... order) throws Exception {
        try (DefaultManagers cluster = new DefaultManagers(dir)) {
            start(cluster, release);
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

    private static void start(DefaultManagers cluster, Release release) throws IOException {
        cluster.all().forEach(node -> node.of(release.launcher()));
        cluster.start();
        if (release.name().equals(LEVEL_4)) {
            assertThat(DefaultManagers.storedMembers(cluster.on(2))).contains("0.0.0.0:4243");
        } else {
            cluster.awaitStoredAddresses();
        }
    }
}
