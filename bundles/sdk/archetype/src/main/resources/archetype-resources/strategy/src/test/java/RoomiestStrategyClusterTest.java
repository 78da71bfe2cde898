package ${package};

import static org.assertj.core.api.Assertions.assertThat;

import io.osmia.client.ServiceHandle;
import io.osmia.junit.OsmiaCluster;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The strategy in a real cluster, which runs in the JVM of the test. */
class RoomiestStrategyClusterTest {

    @RegisterExtension
    static final OsmiaCluster cluster =
            OsmiaCluster.managers(1).workers(1).eachNode(node -> node.strategy(new RoomiestStrategy()));

    @Test
    void nodesWithEqualMemoryGetEqualShares() {
        ServiceSpec.Builder spec = OsmiaCluster.service("web", 4);
        spec.getAnnotationsBuilder().putLabels("osmia.strategy", "${artifactId}");

        ServiceHandle web = cluster.client().services().create(spec.build()).awaitConverged(Duration.ofMinutes(1));

        assertThat(web.tasks()).map(task -> cluster.nodeOf(task).name())
                .containsExactlyInAnyOrder("manager-1", "manager-1", "worker-1", "worker-1");
    }
}
