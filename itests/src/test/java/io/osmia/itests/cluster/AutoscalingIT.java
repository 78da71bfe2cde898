package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.Service;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Statistics and autoscaling (rule 3.11) with a manager and a worker. */
class AutoscalingIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void aServiceGrowsAndShrinksWithItsProcessorLoad() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node manager = cluster.found("m1");
            Node worker = cluster.joinWorker("w1", "--listen-metrics", "127.0.0.1:0");
            Path work = Files.createFile(dir.resolve("work"));
            // The target is so low that the load exceeds it on a busy machine too.
            String id = manager.cli("service", "create", "--name", "web", "--constraint", "node.role==worker",
                    "--autoscale", "max=2,cpu=2%,period=2s,down=2s", "osmia/host",
                    "sh", "-c", "while [ -e " + work + " ]; do :; done; exec sleep 100000").out().strip();

            awaitReplicas(manager, id, 2);
            Awaitility.await("the new task has statistics").atMost(Node.SOON)
                    .untilAsserted(() -> assertThat(manager.cli("service", "top", "web").out())
                            .containsPattern("web\\.2 +\\S+ +[0-9.]+ % +[0-9.]+ [KM]iB"));
            assertThat(metrics(worker)).containsPattern("osmia_task_cpu_seconds_total\\{service=\"web\",slot=\"1\"");

            Files.delete(work);
            Path jar = Files.write(dir.resolve("load.jar"),
                    PluginJars.withVersion(PluginJars.shipped("osmia-metric-load.jar"), "2.0.0"));
            assertThat(manager.cli("plugin", "update", jar.toString()).code()).isZero();
            assertThat(manager.logText()).contains("2.0.0 has passed its checks (services: 3)");
            awaitReplicas(manager, id, 1);

            Service scaled = service(manager, id);
            assertThat(scaled.hasUpdateStatus() || scaled.hasPreviousSpec()).isFalse();
            assertThat(manager.cli("service", "autoscaling", "web").out())
                    .containsPattern("(?s)2 +1 +cpu .* of 2 %.*1 +2 +cpu ");
            assertThat(manager.cli("service", "scale", "web=3").err()).contains("scales between 1 and 2 replicas");

            worker.terminate();
            assertThat(manager.cli("node", "top").out()).containsPattern("web\\.\\d +\\S+ +- +- .* the node ");
        }
    }

    private static String metrics(Node node) throws IOException {
        Matcher address = Pattern.compile("metrics on (\\S+)").matcher(node.logText());
        assertThat(address.find()).isTrue();
        try (InputStream in = URI.create(address.group(1)).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Service service(Node manager, String id) {
        return manager.control().getService(GetServiceRequest.newBuilder().setServiceId(id).build()).getService();
    }

    private static void awaitReplicas(Node manager, String id, int count) {
        Awaitility.await(count + " replicas run").atMost(Node.SOON)
                .until(() -> service(manager, id).getSpec().getReplicated().getReplicas() == count
                        && manager.running().size() == count);
    }
}
