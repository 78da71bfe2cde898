package io.osmia.engineproxy.internal;

import io.osmia.client.engine.EngineCall;
import io.osmia.wire.osmia.Transfer;
import io.osmia.wire.swarmkit.NodeStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import static io.osmia.engineproxy.internal.RoutedEngine.request;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Streams and failures on the way from a client through the leader to an engine. */
@Timeout(60)
class EngineServingTest {

    private static final String UPGRADED = "HTTP/1.1 101 UPGRADED\r\n\r\n";
    private static final String CHUNKED = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

    private RoutedEngine cluster;

    @BeforeEach
    void begin(@TempDir Path dir) throws IOException {
        cluster = new RoutedEngine(dir);
        cluster.allow();
    }

    @AfterEach
    void end() throws IOException {
        cluster.close();
    }

    /** Attaches to a program that writes its input when that has ended. */
    private EngineCall attach() {
        cluster.engine.on("/containers/own1/attach", (in, out) -> {
            out.write(UPGRADED.getBytes(UTF_8));
            out.write(in.readAllAsString().getBytes(UTF_8));
        });
        EngineCall call = EngineCall.open(cluster.operator, request("POST /containers/own/attach").setUpgrade(true));
        assertThat(call.answer().getStatus()).isEqualTo(101);
        return call;
    }

    @Test
    void outputGoesOnAfterTheEndOfTheInput() throws IOException {
        try (EngineCall call = attach()) {
            try (OutputStream input = call.output()) {
                input.write("x".repeat(1_000_000).getBytes(UTF_8));
            }
            assertThat(call.text()).hasSize(1_000_000);
        }
    }

    @Test
    void inputReachesTheEngineOnlyAfterAnUpgrade() throws Exception {
        CompletableFuture<String> rest = new CompletableFuture<>();
        Semaphore written = new Semaphore(0);
        cluster.engine.on("/containers/own1/attach", (in, out) -> {
            written.acquireUninterruptibly(); // the answer ends the call, which then takes no input
            out.write("HTTP/1.1 409 Conflict\r\nContent-Length: 0\r\n\r\n".getBytes(UTF_8));
            rest.complete(in.readAllAsString());
        });
        try (EngineCall call =
                EngineCall.open(cluster.operator, request("POST /containers/own/attach").setUpgrade(true))) {
            call.output().write("GET /info HTTP/1.1\r\n\r\n".getBytes(UTF_8));
            written.release();
            assertThat(call.answer().getStatus()).isEqualTo(409);
        }
        assertThat(rest.get()).isEmpty();
    }

    @Test
    void aClientThatStopsReadingHoldsBackOnlyItsOwnAnswer() throws Exception {
        AtomicLong written = new AtomicLong();
        CountDownLatch closed = new CountDownLatch(1);
        cluster.engine.on("/containers/own1/export", (_, out) -> {
            try {
                out.write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
                while (true) {
                    out.write(new byte[1 << 16]);
                    written.addAndGet(1 << 16);
                }
            } finally {
                closed.countDown();
            }
        });
        try (EngineCall stalled = EngineCall.open(cluster.operator, request("GET /containers/own/export"))) {
            stalled.answer();
            try (EngineCall other = EngineCall.open(cluster.operator, request("GET /containers/own/export"))) {
                other.body().skipNBytes(50 << 20);
                assertThat(written.get()).isLessThan(55 << 20);
            }
        }
        closed.await();
    }

    @Test
    void aClientThatLeavesClosesTheConnectionToTheEngine() throws Exception {
        CompletableFuture<Integer> next = new CompletableFuture<>();
        cluster.engine.on("/containers/own1/wait", (in, out) -> {
            out.write(CHUNKED.getBytes(UTF_8));
            next.complete(in.read());
        });
        try (EngineCall call = EngineCall.open(cluster.operator, request("POST /containers/own/wait"))) {
            assertThat(call.answer().getStatus()).isEqualTo(200);
        }
        assertThat(next.get()).isEqualTo(-1);
    }

    @Test
    void chunksAreJoinedAndABodyThatIsCutShortFails() throws IOException {
        String chunks = CHUNKED + "2\r\nab\r\na;x=y\r\n0123456789\r\n";
        cluster.engine.on("/info", (_, out) -> out.write((chunks + "0\r\n\r\n").getBytes(UTF_8)));
        assertThat(cluster.ask(request("GET /info"))).isEqualTo("200 ab0123456789");

        cluster.engine.on("/info", (_, out) -> out.write(chunks.getBytes(UTF_8)));
        assertThatThrownBy(() -> cluster.ask(request("GET /info")))
                .hasMessageContainingAll("engine of node alpha", "closed the connection");
    }

    @Test
    void aLostConnectionEndsTheClientWithTheNodesName() {
        try (EngineCall call = attach()) {
            cluster.node.shutdownNow();
            assertThatThrownBy(call::text).hasMessageContaining("node alpha disconnected");
        }
    }

    @Test
    void aSavedImageIsExactAfterLostConnections() throws Exception {
        byte[] image = new byte[20 << 20];
        new Random(1).nextBytes(image);
        cluster.engine.on("/images/get", (_, out) -> {
            out.write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
            out.write(image);
        });
        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        try (EngineCall call = EngineCall.open(cluster.operator, request("GET /images/get"))) {
            for (int bytes : List.of(1, 17 << 20, (3 << 20) - 200_000)) {
                saved.write(call.body().readNBytes(bytes));
                cluster.reconnect();
            }
            call.body().transferTo(saved);
        }
        assertThat(Arrays.mismatch(saved.toByteArray(), image)).isEqualTo(-1);
    }

    @Test
    void theLeaderCountsAnImageOverALostConnectionUntilItsEnd() throws IOException {
        Semaphore next = new Semaphore(0);
        cluster.engine.on("/images/get", (_, out) -> {
            out.write("HTTP/1.1 200 OK\r\n\r\nab".getBytes(UTF_8));
            next.acquireUninterruptibly();
            out.write("cde".getBytes(UTF_8));
            next.acquireUninterruptibly();
        });
        try (EngineCall call = EngineCall.open(cluster.operator, request("GET /images/get"))) {
            call.body().readNBytes(2);
            cluster.reconnect();
            next.release();
            call.body().readNBytes(3);
            assertThat(cluster.progress.list()).extracting(Transfer::getCopiedBytes).containsExactly(5L);
            next.release();
            assertThat(call.text()).isEmpty();
            assertThat(cluster.progress.list()).isEmpty();
        } finally {
            next.release(2);
        }
    }

    @Test
    void aTransferFailsIfItsEngineFailsOrItsNodeHasForgottenIt() throws IOException {
        cluster.engine.on("/images/get", (_, out) -> out.write(CHUNKED.getBytes(UTF_8)));
        assertThatThrownBy(() -> cluster.ask(request("GET /images/get"))).hasMessageContaining("closed the connection");

        cluster.engine.on("/images/get", (in, out) -> {
            out.write(CHUNKED.getBytes(UTF_8));
            in.readAllAsString();
        });
        try (EngineCall call = EngineCall.open(cluster.operator, request("GET /images/get"))) {
            call.answer();
            cluster.transfers.close();
            cluster.reconnect();
            assertThatThrownBy(call::text).hasMessageContaining("node alpha disconnected");
        }
    }

    @Test
    void aNodeThatIsDownEndsItsClientsAndGetsNoMore() {
        try (EngineCall call = attach()) {
            cluster.changeNode(node -> node.getStatusBuilder().setState(NodeStatus.State.DOWN));
            assertThatThrownBy(call::text).hasMessageContaining("node alpha disconnected");
        }
        assertThatThrownBy(() -> cluster.ask(request("GET /info"))).hasMessageContaining("node alpha is down");
    }

    @Test
    void theEndOfTheLeadershipEndsTheClient() {
        try (EngineCall call = attach()) {
            cluster.leader.stop();
            assertThatThrownBy(call::text).hasMessageContaining("leader has changed");
        }
    }

    @Test
    void aStockWorkerIsNamed() {
        cluster.changeNode(node -> node.getDescriptionBuilder().getEngineBuilder().setEngineVersion("20.10.24"));
        assertThatThrownBy(() -> cluster.ask(request("GET /info")))
                .hasMessageContainingAll("UNIMPLEMENTED",
                        "needs an Osmia node, and alpha runs Docker's swarm mode, version 20.10.24");
    }

    @Test
    void aNodeWithoutAnEngineIsNamed() {
        cluster.executors.offers().forEach(offer -> cluster.executors.remove(offer.executor()));
        assertThatThrownBy(() -> cluster.ask(request("GET /info")))
                .hasMessageContaining("node alpha has no container engine");
    }
}
