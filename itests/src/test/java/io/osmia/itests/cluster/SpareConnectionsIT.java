package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Rule 6.11.15. */
@LongTest
@ExtendWith(NodeLogs.class)
class SpareConnectionsIT {

    @Test
    void aWorkerReturnsToANewLeaderWithoutANewConnection(@TempDir(factory = OnDisk.class) Path dir) throws Exception {
        try (Cluster cluster = Cluster.in(dir)) {
            Node first = cluster.found("m1");
            Node worker = cluster.joinWorker("w");
            cluster.joinManager("m2");
            cluster.joinManager("m3");
            List<String> before = Awaitility.await().atMost(Cluster.BOUND).pollInterval(Duration.ofSeconds(1))
                    .during(Duration.ofSeconds(3)).until(() -> connections(worker), found -> found.size() == 3);
            int logged = worker.logText().length();

            first.kill();

            Awaitility.await().atMost(Cluster.BOUND)
                    .until(() -> worker.logText().indexOf("session with manager", logged) >= 0);
            assertThat(connections(worker)).isNotEmpty().isSubsetOf(before);
        }
    }

    /** The local addresses of the node's TCP connections. */
    private static List<String> connections(Node node) throws Exception {
        return Distribution.run(Map.of(), List.of("ss", "-Htnp")).lines().stream()
                .filter(line -> line.contains("pid=" + node.process().pid() + ",")).map(line -> line.split(" +", -1)[3])
                .toList();
    }
}
