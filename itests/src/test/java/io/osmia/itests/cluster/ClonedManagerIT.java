package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.StatusRuntimeException;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.wire.swarmkit.GetNodeRequest;
import io.osmia.wire.swarmkit.RaftMemberStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A copy of a manager's state directory starts beside the original (rule 8.3.7). */
@ExtendWith(NodeLogs.class)
class ClonedManagerIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void aCloneStaysOutOfTheRaftGroupUntilItIsNamedAsTheSuccessor() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir); Node clone = cloneNode()) {
            Node first = cluster.found("m1");
            Node second = cluster.joinManager("m2");
            Node original = cluster.joinManager("m3");
            copy(cluster, original, clone);
            long term = cluster.leadBy(first).managerStatus().getTerm();

            clone.launch();
            awaitProblem(first, "m3");
            assertThat(first.managerStatus().getTerm()).isEqualTo(term);

            // Neither a new leader nor a start without the original lets the clone in.
            original.terminate();
            clone.terminate();
            cluster.leadBy(second);
            Files.delete(clone.log());
            clone.launch();
            clone.awaitLog("this is a clone of manager");
            clone.awaitLog("is in use by m3");
            awaitProblem(second, "m3");
            assertThat(clone.socket()).doesNotExist();
            assertThat(cluster.object(original).orElseThrow().getManagerStatus().getAddr())
                    .isEqualTo(cluster.apiAddress(original));

            assertThat(second.cli("node", "update", "m3", "--label-add", "osmia.successor=127.0.0.1").err()).isEmpty();
            awaitNode(second, original, node -> node.getDescription().getHostname().equals("copy")
                    && !node.getManagerStatus().getAddr().equals(cluster.apiAddress(original))
                    && node.getManagerStatus().getReachability() == RaftMemberStatus.Reachability.REACHABLE);
            Awaitility.await().atMost(Node.SOON).until(() -> !second.cli("status").out().contains("node-cloned"));
        }
    }

    @Test
    @LongTest
    void theCloneOfAnOnlyManagerLeadsNoSecondClusterUnlessItIsForced() throws Exception {
        try (Cluster cluster = Cluster.in(dir); Node clone = cloneNode().inJvm(false)) {
            Node original = cluster.found("m1");
            copy(cluster, original, clone);

            clone.launch();
            awaitProblem(original, "m1");
            assertThat(clone.logText()).contains("this is a clone of manager").doesNotContain("leads the cluster");

            original.terminate();
            assertThat(clone.terminate()).isZero();
            clone.flag("--force-new-cluster").start().awaitLog("ready, and accepts commands");
        }
    }

    @Test
    @LongTest
    void aCopyWhoseOriginalHasStoppedIsAMove() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir); Node moved = cloneNode()) {
            cluster.found("m1");
            cluster.joinManager("m2");
            Node original = cluster.joinManager("m3");
            stopAndCopy(cluster, original, moved);

            String address = moved.start().remoteAddress();

            awaitNode(cluster.node("m1"), original, node -> node.getDescription().getHostname().equals("copy")
                    && node.getManagerStatus().getAddr().equals(address));
        }
    }

    private static void awaitNode(Node manager, Node original, Predicate<io.osmia.wire.swarmkit.Node> wanted) {
        GetNodeRequest request = GetNodeRequest.newBuilder().setNodeId(original.id().orElseThrow()).build();
        Awaitility.await("the copy has the place of the original").atMost(Node.SOON)
                .ignoreException(StatusRuntimeException.class)
                .until(() -> manager.control().getNode(request).getNode(), wanted);
    }

    private Node cloneNode() {
        return new Node(dir.resolve("copy"), "--hostname", "copy").inJvm(true);
    }

    private static void copy(Cluster cluster, Node original, Node clone) throws Exception {
        stopAndCopy(cluster, original, clone);
        Files.delete(original.log());
        original.start(cluster::awaitManager).awaitLog("ready, and accepts commands on " + original.socket());
    }

    private static void stopAndCopy(Cluster cluster, Node original, Node clone) throws Exception {
        Path state = original.stateDir();
        Awaitility.await("the manager has stored its session").atMost(Node.SOON)
                .until(() -> Files.exists(state.resolve("worker/instance"))
                        && Files.readString(state.resolve("state.json")).contains(cluster.apiAddress(original)));
        original.terminate();
        assertThat(Distribution.run(Map.of(), List.of("cp", "-a", state.toString(), clone.stateDir().toString())).err())
                .isEmpty();
    }

    private static void awaitProblem(Node manager, String original) {
        Awaitility.await().atMost(Node.SOON).untilAsserted(() -> assertThat(manager.cli("status").out())
                .contains("The node is " + original + " at 127.0.0.1", "copy at 127.0.0.1"));
    }
}
