package io.osmia.itests.network;

import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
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
            cluster.on(1).environment("OSMIA_NODE_OPTS", "");
            cluster.start();
            failOver(cluster);
        }
    }

    private static void failOver(DefaultManagers cluster) throws Exception {
        if (cluster.leader() != cluster.on(1)) {
            AskingAgain.cli(cluster.on(1), "cluster", "leader", cluster.on(1).id().orElseThrow());
        }
        cluster.awaitStoredAddresses();
        cluster.on(1).kill();
        cluster.write();
    }
}
