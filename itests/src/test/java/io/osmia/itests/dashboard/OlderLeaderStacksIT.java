package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import com.google.protobuf.util.JsonFormat;
import io.osmia.client.OsmiaClient;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import io.osmia.wire.osmia.DeployStackRequest;
import io.osmia.wire.osmia.PageStackRequest;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The API, the dashboard and the commands of a new manager, while its leader knows no deployments, and without a leader. */
@LongTest
@ExtendWith(NodeLogs.class)
class OlderLeaderStacksIT {

    private static final ByteString FILE =
            ByteString.copyFromUtf8("services: {web: {image: osmia/host, command: sleep 1, deploy: {replicas: 0}}}");

    @Test
    void releasedActionsWorkAndNewOnesAreRefused(@TempDir(factory = OnDisk.class) Path dir) throws Exception {
        try (Cluster cluster = Cluster.in(dir)) {
            Node current = cluster.found("current");
            Node older = cluster.newcomer("older", cluster.tokens().getManager()).of(Release.named("1.1.0").launcher());
            older.launch();
            cluster.awaitManager(older);
            cluster.awaitAllReady();
            cluster.leadBy(older);

            OsmiaClient client = OsmiaClient.over(current.channel()).retryingFor(OsmiaClient.RETRY_TIME);
            DeployStackRequest request = DeployStackRequest.newBuilder().setStack("shop").putFiles("stack.yml", FILE)
                    .addStackFiles("stack.yml").build();
            assertThat(client.stacks().plan(request).getChangesList()).hasSize(1);
            assertThatThrownBy(() -> client.stacks().deploy(request)).hasMessageContaining("upgrade or demote older");
            assertThat(deployByPage(current, true)).contains("Osmia 1.2 on all managers");
            assertThat(client.services().list()).isEmpty();

            assertThat(deployByPage(current, false)).contains("\"applied\":true");
            assertThat(Links.run(current, "stack", "history", "shop")).contains("1 (current)");
            assertThat(Links.run(current, "status")).contains("Services: 1");

            older.kill();
            assertTimeout(Duration.ofSeconds(5),
                    () -> assertThat(Links.run(current, "status")).contains("Services: 1"));
        }
    }

    private static String deployByPage(Node manager, boolean atomic) throws Exception {
        PageStackRequest.Builder request = PageStackRequest.newBuilder().setAction(PageStackRequest.Action.DEPLOY)
                .setStack("shop").putFiles("stack.yml", FILE).setAtomic(atomic);
        try (HttpClient http = HttpClient.newHttpClient();
                PageSocket page = new PageSocket(PageSocket.Login.at(http, Links.of(manager)))) {
            JsonObject plan = page.call("Page/Stack", JsonFormat.printer().print(request)).getAsJsonObject("message");
            request.setFingerprint(plan.get("fingerprint").getAsString());
            return page.call("Page/Stack", JsonFormat.printer().print(request)).toString();
        }
    }
}
