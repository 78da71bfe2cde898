package io.osmia.itests.docker;

import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The cluster as one Docker host, with the stock {@code docker} command. All cases share one cluster, so their names differ. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("engine")
class OneHostIT {

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static HostCluster cluster;
    private static OneHost host;

    @BeforeAll
    static void twoMachines() throws Exception {
        Wanted.command("docker", "docker.io");
        cluster = new HostCluster(dir, 2);
        host = OneHost.start(cluster, dir);
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Nested
    class Networks extends NetworkCases {
        Networks() {
            super(host);
        }
    }

    @Nested
    class Images extends ImageCases {
        Images() {
            super(host);
        }
    }

    @Nested
    class Placement extends PlacementCases {
        Placement() {
            super(host);
        }
    }

    @Nested
    class Routes extends ContainerRouteCases {
        Routes() {
            super(host);
        }
    }

    @Nested
    class Recovery extends RecoveryCases {
        Recovery() {
            super(host);
        }
    }

    @Nested
    class Tasks extends TaskContainerCases {
        Tasks() {
            super(host);
        }
    }
}
