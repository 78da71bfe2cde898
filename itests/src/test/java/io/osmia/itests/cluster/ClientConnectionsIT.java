package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import io.osmia.client.Event;
import io.osmia.client.OsmiaClient;
import io.osmia.client.connect.ManagerAddress;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Link;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Proxy;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.CreateConfigRequest;
import io.osmia.wire.swarmkit.CreateSecretRequest;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.WatchGrpc;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The pings of a client tell a dead connection from a slow manager, a slow link and an outage (rule 8.11.1). */
@LongTest
@ExtendWith(NodeLogs.class)
class ClientConnectionsIT {

    /** Twice the time after which a dead connection is closed. */
    private static final Duration LONG = Duration.ofSeconds(15);

    private Cluster cluster;
    private Node manager;
    private OsmiaClient client;
    private Link link;

    @BeforeEach
    void start(@TempDir(factory = OnDisk.class) Path dir) throws IOException {
        cluster = Cluster.behindProxies(dir);
        manager = cluster.add("m1").start();
        client = OsmiaClient.connect(
                new ManagerAddress.Remote(cluster.apiAddress(manager), manager.stateDir().resolve("certificates")));
        create("first");
        link = cluster.apiProxy(manager).links().getLast();
    }

    @AfterEach
    void stop() {
        Closing.all(Stream.<AutoCloseable>of(client, cluster).filter(Objects::nonNull).toList());
    }

    @Test
    void aWatchGoesOnAfterItsConnectionIsForgotten() {
        try (Stream<Event<Config>> watch = client.configs().watch()) {
            Iterator<Event<Config>> events = watch.iterator();
            events.next();
            link.forget();
            manager.control().createConfig(config("second"));
            assertThat(CompletableFuture.supplyAsync(() -> events.next().object().getSpec().getAnnotations().getName()))
                    .succeedsWithin(Duration.ofSeconds(10)).isEqualTo("second");
        }
    }

    @Test
    void aStreamOutlastsSilenceAFrozenManagerAnOutageAndASlowUpload() throws Exception {
        Iterator<WatchMessage> stream = WatchGrpc.newBlockingStub(client.channel()).watch(WatchRequest.newBuilder()
                .addEntries(WatchRequest.WatchEntry.newBuilder().setKind("config").setActionValue(1)).build());
        stream.next();
        assertStaysOpen();

        cluster.apiProxy(manager).delay(Duration.ofMillis(600));
        client.control().createSecret(CreateSecretRequest.newBuilder().setSpec(SecretSpec.newBuilder()
                .setAnnotations(Annotations.newBuilder().setName("slow"))
                .setData(ByteString.copyFrom(new byte[400_000]))).build());
        cluster.apiProxy(manager).delay(Duration.ZERO);

        manager.freeze();
        assertStaysOpen();
        manager.thaw();

        cluster.cut(manager, Proxy.Fate.HOLD);
        assertStaysOpen();
        cluster.heal(manager);

        create("last");
        assertThat(stream.next().getEvents(0).getObject().getConfig().getSpec().getAnnotations().getName())
                .isEqualTo("last");
    }

    private void assertStaysOpen() {
        Awaitility.await("an open connection").during(LONG).atMost(LONG.multipliedBy(2)).until(link::isOpen);
    }

    private void create(String name) {
        client.control().createConfig(config(name));
    }

    private static CreateConfigRequest config(String name) {
        return CreateConfigRequest.newBuilder().setSpec(ConfigSpec.newBuilder()
                .setAnnotations(Annotations.newBuilder().setName(name)).setData(ByteString.copyFromUtf8(name))).build();
    }
}
