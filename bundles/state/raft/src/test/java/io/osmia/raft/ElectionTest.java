package io.osmia.raft;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.raft.TestCluster.Node;
import io.osmia.raft.internal.disk.GroupIds;
import io.osmia.raft.internal.disk.PeerName;
import io.osmia.raft.internal.transport.RaftPortClient;
import io.osmia.raft.internal.transport.RaftRequests;
import java.nio.file.Path;
import org.apache.ratis.protocol.RaftGroupId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Terms without a leader delay the next election (rule 8.1.3), and never prevent it. */
@Tag("slow")
class ElectionTest {

    private static final RaftGroupId GROUP = RaftGroupId.valueOf(GroupIds.of(TestCluster.CLUSTER));

    @Test
    void theVotersElectALeaderWhenACandidateDiesInItsSecondTerm(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = new TestCluster(directory, Fixture.LIMITS)) {
            cluster.form("n1", "n2", "n3");
            // As a voter, the founder could stand at once, with the short timeout of its first election.
            Node candidate = cluster.node("n1");
            cluster.stop(candidate.name);
            long term = cluster.leader().term.get() + 2;

            for (Node voter : cluster.nodes.values()) {
                try (RaftPortClient port =
                        new RaftPortClient(cluster.ca.manager(candidate.name), voter.raft.raftAddress())) {
                    RaftRequests requests = new RaftRequests(GROUP, peerId(candidate), peerId(voter), term);
                    assertThat(port.send(requests.vote(RaftRequests.at(term, 0))).getTerm())
                            .isGreaterThanOrEqualTo(term);
                }
            }

            cluster.create("after");
            assertThat(cluster.leader().term.get()).isGreaterThan(term);
        }
    }

    private static String peerId(Node node) {
        return new PeerName(TestCluster.raftId(node.name), node.name).peerId().toString();
    }
}
