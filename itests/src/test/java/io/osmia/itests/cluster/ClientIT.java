package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import com.google.protobuf.ByteString;
import com.google.protobuf.StringValue;
import io.osmia.client.Event;
import io.osmia.client.NotConvergedException;
import io.osmia.client.OsmiaClient;
import io.osmia.client.ResourceCatalog;
import io.osmia.client.ServiceHandle;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The Java client with nothing but a certificate folder, on three managers. */
@ExtendWith(NodeLogs.class)
class ClientIT {

    private static final int ROUNDS = 20;

    @Test
    void typedCallsWorkByNameAndTakeEffectOnceWhenTheLeaderIsKilled(@TempDir(factory = OnDisk.class) Path dir)
            throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node first = cluster.foundAsProcess("node-1");
            cluster.joinManager("node-2");
            cluster.joinManager("node-3");
            cluster.awaitAllReady();
            Path folder = dir.resolve("program");
            assertThat(first.cli("cluster", "certificate", "program", folder.toString(), "--role", "operator").code())
                    .isZero();
            assertThat(Files.readAllLines(folder.resolve("managers"))).hasSize(3);

            try (OsmiaClient client = OsmiaClient.connect(folder).retryingFor(Cluster.BOUND)) {
                refersToASecretByName(client);
                runsAServiceAndReadsItsOutput(client);
                saysWhyAServiceFails(client);
                countsWhileItsManagerIsKilled(client, cluster.leadBy(first));
                client.close();
                assertThatThrownBy(client.nodes()::list).hasMessageContaining("the client is closed");
            }
        }
    }

    private static void refersToASecretByName(OsmiaClient client) {
        client.secrets().create(SecretSpec.newBuilder()
                .setAnnotations(Annotations.newBuilder().setName("word")).setData(ByteString.copyFromUtf8("x"))
                .build());
        ServiceSpec.Builder spec = Services.spec("reader", 0, "true");
        spec.getTaskBuilder().getContainerBuilder().addSecretsBuilder().setSecretName("word")
                .getFileBuilder().setName("word").setUid("0").setGid("0").setMode(0444);

        client.services().create(spec.build());

        assertThatThrownBy(() -> client.secrets().remove("word")).hasMessageContainingAll("in use", "reader");
        client.services().remove("reader");
        client.secrets().remove("word");
    }

    private static void runsAServiceAndReadsItsOutput(OsmiaClient client) {
        ServiceSpec spec = Services.spec("web", 1, "sh", "-c", "echo hello; exec sleep 600").build();

        ServiceHandle web = client.services().create(spec).awaitConverged(Cluster.BOUND, Duration.ZERO);

        try (Stream<LogLine> lines = web.followLogs(gap -> {})) {
            assertThat(lines.findFirst().orElseThrow().getData().toStringUtf8()).isEqualTo("hello");
        }
        assertThat(web.logs().map(line -> line.getData().toStringUtf8())).containsExactly("hello");
        client.services().remove("web");
    }

    private static void saysWhyAServiceFails(OsmiaClient client) {
        ServiceSpec.Builder spec = Services.spec("broken", 1, "/no/such/program");
        spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.RestartCondition.NONE);

        assertThatThrownBy(() -> client.services().create(spec.build()).awaitConverged(Cluster.BOUND))
                .isInstanceOf(NotConvergedException.class)
                .hasMessageContainingAll("service broken has not converged", "broken.1", "/no/such/program");
    }

    /** The leader is first in the folder's list, so the client loses its own manager too. */
    private static void countsWhileItsManagerIsKilled(OsmiaClient client, Node leader) throws Exception {
        ResourceCatalog counters = client.resources("test.counter").register("").register("");
        counters.create("total", StringValue.of(""));
        AtomicInteger rounds = new AtomicInteger();
        CompletableFuture<Void> killed = new CompletableFuture<>();
        try (Stream<Event<Resource>> events = counters.watch()) {
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                for (int left = ROUNDS; left > 0; left -= killed.isDone() ? 1 : 0) {
                    counters.create("round-" + rounds.incrementAndGet(), StringValue.of(""));
                    counters.update("total", ClientIT::incremented);
                }
                counters.create("end", StringValue.of(""));
            }, Thread::startVirtualThread);
            await().atMost(Cluster.BOUND).until(() -> rounds.get() > ROUNDS || writer.isDone());
            leader.kill();
            killed.complete(null);
            writer.get();

            assertThat(count(client.linearizable().resources("test.counter").get("total"))).isEqualTo(rounds.get());
            assertThat(client.linearizable().resources("test.counter").list()).hasSize(rounds.get() + 2);
            assertThat(events.filter(event -> event.action() == Event.Action.CREATED)
                    .map(event -> event.object().getAnnotations().getName())
                    .limit(rounds.get() + 2L))
                    .doesNotHaveDuplicates().contains("total", "end");
        }
    }

    private static Resource incremented(Resource counter) {
        Resource.Builder changed = counter.toBuilder();
        changed.getAnnotationsBuilder().putLabels("count", Integer.toString(count(counter) + 1));
        return changed.build();
    }

    private static int count(Resource counter) {
        return Integer.parseInt(counter.getAnnotations().getLabelsOrDefault("count", "0"));
    }
}
