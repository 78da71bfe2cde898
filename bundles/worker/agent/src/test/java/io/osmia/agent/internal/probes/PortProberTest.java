package io.osmia.agent.internal.probes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.agent.internal.hosting.NodeNetworks;
import io.osmia.settings.Probe;
import io.osmia.wire.swarmkit.ContainerStatus;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** This process stands for a task in the network of the machine. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PortProberTest {

    private static final Duration LONG = Duration.ofMinutes(5);

    private final PortProber prober = new PortProber();
    private final ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    private final TaskPort port = new TaskPort(Task.getDefaultInstance(),
            () -> ContainerStatus.newBuilder().setPid((int) ProcessHandle.current().pid()).build(), new NodeNetworks(),
            server.getLocalPort());
    private final Probe http = new Probe.Http(port.number(), "/a?b");
    private final Probe tcp = new Probe.Tcp(port.number());

    PortProberTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        prober.close();
        server.close();
    }

    private CompletableFuture<ProbeOutcome> start(Probe probe, Duration timeout) {
        CompletableFuture<ProbeOutcome> outcome = prober.add(probe, port, timeout);
        prober.flush();
        return outcome;
    }

    @ParameterizedTest
    @CsvSource({"HTTP/1.1 200 OK,", "HTTP/1.0 204,", "HTTP/1.1 302 Found, HTTP status 302",
        "HTTP/1.1 503, HTTP status 503",
        "SSH-2.0-OpenSSH, the answer is not HTTP", "HTTP/1.1 2, the connection was closed without an answer"})
    void onlyASuccessPasses(String answer, String reason) throws Exception {
        CompletableFuture<ProbeOutcome> outcome = start(http, LONG);
        try (Socket client = server.accept()) {
            assertThat(client.getInputStream().readNBytes(17)).asString().isEqualTo("GET /a?b HTTP/1.1");
            client.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
            client.shutdownOutput();

            assertThat(outcome.get())
                    .isEqualTo(reason == null ? new ProbeOutcome.Passed() : new ProbeOutcome.Failed(reason));
        }
    }

    @Test
    void aSilentServerTimesOutAndDelaysNoOtherProbe() throws Exception {
        CompletableFuture<ProbeOutcome> hanging = start(http, LONG);

        assertThat(start(http, Duration.ofSeconds(1)).get()).isEqualTo(new ProbeOutcome.Late(Duration.ofSeconds(1)));
        assertThat(start(tcp, LONG).get()).isEqualTo(new ProbeOutcome.Passed());
        assertThat(hanging).isNotDone();

        prober.close();
        assertThat(hanging.get()).as("the node's end is no failure of the task").isEqualTo(new ProbeOutcome.Unknown());
    }

    @Test
    void aClosedPortFails() throws Exception {
        assertThat(start(tcp, LONG).get()).isEqualTo(new ProbeOutcome.Passed());
        server.close();

        assertThat(start(tcp, LONG).get())
                .isEqualTo(new ProbeOutcome.Failed("port " + port.number() + " refuses connections"));
    }

    @Test
    void aHandshakeAsksForTheNameAndEndsWithTheTimeLimit() throws Exception {
        Duration limit = Duration.ofSeconds(5);
        CompletableFuture<ProbeOutcome> outcome = start(new Probe.Http(true, "shop.test", port.number(), "/"), limit);

        try (Socket client = server.accept()) {
            assertThat(client.getInputStream().readAllBytes()).asString(StandardCharsets.ISO_8859_1)
                    .contains("shop.test").doesNotContain("GET /");
        }
        assertThat(outcome.get()).isEqualTo(new ProbeOutcome.Late(limit));
    }
}
