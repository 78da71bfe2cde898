package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.LogTail;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A systemd unit starts the node with the same arguments each time, although the join token no longer exists. */
class StartAgainIT {

    private static final Pattern SESSION = Pattern.compile("(session with .*)");

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void whoHasJoinedStartsByTheSameWordsWithoutTheToken() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node founder = cluster.found("founder");
            Node worker = cluster.joinWorker("worker");
            Node manager = cluster.joinManager("manager");

            for (Node node : List.of(worker, manager, founder)) {
                assertThat(node.terminate()).as(node.logText()).isZero();
                LogTail log = new LogTail(node.log());
                node.withoutEnvironment("OSMIA_JOIN_TOKEN").inJvm(false).launch();
                Awaitility.await("a session of " + node.stateDir())
                        .atMost(Node.SOON)
                        .failFast(node.stateDir() + " ended, see " + node.log(), () -> !node.isAlive())
                        .until(() -> !log.all(SESSION).isEmpty());
            }
            cluster.awaitAllReady();
        }
    }
}
