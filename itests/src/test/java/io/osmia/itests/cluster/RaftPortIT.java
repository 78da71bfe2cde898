package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.problems.Operator;
import io.osmia.text.HostPort;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@LongTest
@ExtendWith(NodeLogs.class)
class RaftPortIT {

    @Test
    void aLeaderWhosePortIsTakenStaysTheLeaderAndReportsThat(@TempDir(factory = OnDisk.class) Path dir)
            throws Exception {
        try (Cluster cluster = Cluster.in(dir)) {
            Node first = cluster.found("m1");
            Node second = cluster.newcomer("m2", cluster.tokens().getManager());
            int port = HostPort.parse(cluster.raftAddress(first)).port();
            try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                second.launch();
                new Operator(first).awaits("status", "Raft port " + port + "\\s+cannot\\s+be\\s+opened");
                assertThat(first.logText()).doesNotContain("opening the port for other managers");
            }
            cluster.awaitManager(second);
        }
    }
}
