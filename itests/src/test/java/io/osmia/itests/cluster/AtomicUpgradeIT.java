package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.OsmiaClient;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import io.osmia.model.FeatureLevel;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code stack deploy --atomic} has the same result at each step of an upgrade from release 1.1.0 (rule 3.18.9). */
@LongTest
@ExtendWith(NodeLogs.class)
class AtomicUpgradeIT {

    private static final String FILE =
            """
            services:
              web: {image: osmia/host, command: '%s', deploy: {update_config: {monitor: 2s}, rollback_config: {monitor: 1s}}}""";

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void theCommandTakesBackUntilAllManagersCan() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node old = cluster.add("old").inJvm(false).of(Release.named("1.1.0").launcher()).start();
            Node upgraded = cluster.joinManager("new");
            OsmiaClient client = OsmiaClient.over(upgraded.channel()).linearizable().retryingFor(Node.SOON);
            assertThat(deploy(upgraded, "sleep 9999").code()).isZero();

            for (Node leader : List.of(old, upgraded)) {
                cluster.leadBy(leader);
                assertTakenBack(upgraded, client);
                assertThat(client.deployments().list("s")).isEmpty();
            }

            old.terminate();
            old.inJvm(true).launch();
            cluster.await("is upgraded", old, node -> !FeatureLevel.isBelow(node, FeatureLevel.CURRENT));
            assertTakenBack(upgraded, client);
            assertThat(client.deployments().list("s")).map(Deployment::getState)
                    .containsExactly(Deployment.State.ROLLED_BACK);
        }
    }

    private void assertTakenBack(Node manager, OsmiaClient client) throws IOException {
        ServiceSpec before = client.services().get("s_web").getSpec();
        Distribution.Result result = deploy(manager, "false");
        assertThat(result.code()).as(result.err()).isEqualTo(5);
        assertThat(client.services().get("s_web").getSpec()).isEqualTo(before);
    }

    private Distribution.Result deploy(Node manager, String command) throws IOException {
        return manager.cli("stack", "deploy", "--atomic", "-c",
                Files.writeString(dir.resolve("stack.yml"), FILE.formatted(command)).toString(), "s");
    }
}
