package io.osmia.itests.problems;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults with which a node runs on are in {@code status}, and not only in its log. */
class DegradedNodeIT {

    @TempDir
    Path dir;

    @Test
    void statusNamesEachPortThatTheNodeCouldNotOpen() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Cluster cluster = Cluster.inJvm(dir)) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            Node node = cluster.found("m1", "--listen-metrics", address, "--listen-docker", address,
                    "--listen-dashboard", address);

            Awaitility.await().atMost(Node.SOON).untilAsserted(() -> assertThat(node.cli("status").out())
                    .contains("node m1", "node-degraded", "the metrics", "the Docker API", "the dashboard"));

            // A second node in this JVM has only its own defect.
            cluster.joinWorker("w1", "--listen-metrics", address);
            new Operator(node).awaits("status", "node w1: the metrics cannot be served on " + address + "\\s+\\(");
        }
    }

    @Test
    @LongTest
    void anInvalidSettingIsAProblemUntilItsFileIsGone() throws Exception {
        Path file = Files.createDirectories(dir.resolve("m1/conf")).resolve("io.osmia.executor.process.cfg");
        Files.writeString(file, "log.max.bytes = endless\n");
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Operator operator = new Operator(cluster.found("m1"));
            operator.awaits("status", "node m1: io.osmia.executor.process has an invalid setting.*node-degraded");
            // A problem that ends before it is recorded is not listed afterwards.
            operator.awaits("status", "node-degraded.*, began ");

            Files.delete(file);
            operator.awaits("problem ls --ended", "node-degraded");
        }
    }

    @Test
    @LongTest
    void problemsAreListedDespiteInvalidSettingsOfTheirOwn() throws Exception {
        Path conf = Files.createDirectories(dir.resolve("m1/conf"));
        Files.writeString(conf.resolve("io.osmia.problems.cfg"), "patience = soon\n");
        Files.writeString(conf.resolve("io.osmia.space.cfg"), "output.minutes = many\n");
        try (Cluster cluster = Cluster.inJvm(dir)) {
            new Operator(cluster.found("m1")).awaits("status", "(?s)io.osmia.problems has an invalid.*io.osmia.space");
        }
    }
}
