package io.osmia.control.calls;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Status;
import io.osmia.control.Refusal;
import io.osmia.control.internal.TestCluster;
import io.osmia.roles.Membership;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeSpec;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** SwarmKit's nodes ask to be managers when they joined with a manager's token, or were promoted. */
class StockNodesTest {

    private final TestCluster cluster = new TestCluster();

    @BeforeEach
    void found() {
        cluster.put(Table.CLUSTERS, Cluster.newBuilder().setId(TestCluster.ID).build());
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void put(String id, String hostname) {
        cluster.put(Table.NODES, Node.newBuilder()
                .setId(id)
                .setRole(NodeRole.MANAGER)
                .setSpec(NodeSpec.newBuilder().setDesiredRole(NodeRole.MANAGER))
                .setDescription(NodeDescription.newBuilder().setHostname(hostname))
                .build());
    }

    private void refuses(String id) {
        Refusal refusal = cluster.stockNodes().refuse(id);

        assertThat(refusal.code()).isEqualTo(Status.Code.FAILED_PRECONDITION);
        assertThat(refusal.text()).contains("join as a worker, with the token that 'osmia cluster join-token worker'");
    }

    @Test
    void oneThatHasJoinedForThatLeavesNothingButItsUselessCertificate() {
        put("m", "");

        refuses("m");

        assertThat(cluster.store.view().get(Table.NODES, "m")).isNull();
        assertThat(cluster.get(Table.CLUSTERS, TestCluster.ID).getBlacklistedCertificatesMap()).containsKey("m");
        refuses("m");
    }

    @Test
    void itLeavesNothingAlthoughItsAgentWasQuicker() {
        put("m", "engine-1");

        refuses("m");

        assertThat(cluster.store.view().get(Table.NODES, "m")).isNull();
    }

    @Test
    void oneThatWasAWorkerIsToBeOneAgain() {
        put("w", "engine-1");
        cluster.now = cluster.now.plus(Duration.ofHours(1));

        refuses("w");

        assertThat(cluster.get(Table.NODES, "w").getSpec().getDesiredRole()).isEqualTo(NodeRole.WORKER);
    }

    @Test
    void aManagerOfOursStaysOne() {
        put("m2", "");
        cluster.members.add(new Membership.Member(2, "m2", "10.0.0.2:4242", "", false, true));

        refuses("m2");

        assertThat(cluster.get(Table.NODES, "m2").getSpec().getDesiredRole()).isEqualTo(NodeRole.MANAGER);
    }
}
