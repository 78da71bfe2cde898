package io.osmia.itests.memory;

import static io.osmia.itests.memory.FullManager.atOnce;
import static io.osmia.itests.memory.LargeRequests.LONGEST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.itests.LongTest;
import io.osmia.itests.dashboard.PageSocket;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.RawCalls;
import io.osmia.itests.harness.TlsChannels;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.GetTaskRequest;
import io.osmia.wire.swarmkit.IssueNodeCertificateRequest;
import io.osmia.wire.swarmkit.NodeCAGrpc;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Rule 7.9.7: one case for each way into a manager. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FullManagerIT {

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static FullManager manager;

    @BeforeAll
    static void start() throws Exception {
        manager = new FullManager(dir);
        manager.start(10);
    }

    @AfterAll
    static void end() throws Exception {
        manager.close();
    }

    @AfterEach
    void theManagerIsUnharmed() throws IOException {
        manager.assertUnharmed("the test");
    }

    @Test
    void theDockerPortRefusesRevokedCallersAndBodiesThatWouldNotFit() throws Exception {
        String body = "--data-binary @" + Files.writeString(dir.resolve("body"), LargeRequests.emptyObjects(LONGEST));

        assertThat(manager.curl("revoked", "/services/create", body)).contains("was removed").endsWith("403");
        assertThat(manager.curl("revoked", "/version", "")).endsWith("403");
        assertThat(manager.curl("revoked", "/events?until=1", "")).endsWith("403");
        assertThat(manager.curl("viewer", "/version", "")).endsWith("200");
        assertThat(manager.curl("viewer", "/services/create", body)).contains("OSMIA_HEAP").endsWith("413");
        assertThat(atOnce(12, () -> manager.curl("viewer", "/services/create", body)))
                .allMatch(answer -> answer.endsWith("413") || answer.endsWith("503"));
    }

    @Test
    void aRequestThatWouldNotFitIsNotParsed() throws Exception {
        byte[] service = LargeRequests.emptyElements(CreateServiceRequest.getDescriptor(), LONGEST);
        RawCalls local = new RawCalls(manager.node.channel());
        atOnce(12,
                () -> assertThatThrownBy(
                        () -> local.call(ControlGrpc.getCreateServiceMethod().getFullMethodName(), service))
                        .hasMessageStartingWith("RESOURCE_EXHAUSTED"));

        assertThatThrownBy(() -> local.call(ControlGrpc.getGetTaskMethod().getFullMethodName(),
                LargeRequests.longText(GetTaskRequest.getDescriptor(), 100_000)))
                .hasMessageStartingWith("NOT_FOUND: task xxx").hasMessageEndingWith("xxx not found");

        try (TlsChannels tls = new TlsChannels()) {
            RawCalls anonymous = new RawCalls(tls.anonymous(manager.node.remoteAddress()));
            assertThatThrownBy(() -> anonymous.call(NodeCAGrpc.getIssueNodeCertificateMethod().getFullMethodName(),
                    LargeRequests.emptyElements(IssueNodeCertificateRequest.getDescriptor(), 100_000)))
                    .hasMessageContaining("the limit for this caller is 15 MiB");
        }
    }

    @Test
    void aPageListsAllConfigsAndReadsOne() throws Exception {
        try (PageSocket page = new PageSocket(manager.viewersLogin())) {
            assertThat(page.call("Control/ListConfigs", "{}").get("code").getAsString())
                    .isEqualTo("RESOURCE_EXHAUSTED");
            assertThat(page.call("Overviews/ListConfigSummaries", "{}").getAsJsonObject("message")
                    .getAsJsonArray("configs"))
                    .hasSize(manager.configs())
                    .allMatch(config -> config.getAsJsonObject().get("size").getAsInt() == 1_000_000);
            assertThat(page.call("Control/ListConfigs", "{\"filters\":{\"names\":[\"config-0\"]}}").toString())
                    .matches(".*\"data\":\"A{1333334}==\".*");

            page.send(LargeRequests.emptyObjects(LONGEST));
            assertThat(page.awaitClose()).startsWith("1009 ");
        }
    }

    @Test
    void longHeadsWithoutALoginEndInRefusals() throws Exception {
        int port = manager.administratorsLogin().link().getPort();
        byte[] unfinished = ("GET /" + "x".repeat(250_000)).getBytes(UTF_8);
        List<Socket> open = new ArrayList<>();
        try {
            CountDownLatch ended = new CountDownLatch(8); // the share of anonymous callers has room for two
            for (int i = 0; i < 10; i++) {
                Socket socket = new Socket("127.0.0.1", port);
                open.add(socket);
                Thread.startVirtualThread(() -> {
                    try {
                        socket.getOutputStream().write(unfinished);
                        socket.getInputStream().readAllBytes();
                    } catch (IOException reset) {
                        // The manager has closed the connection before it had read all.
                    }
                    ended.countDown();
                });
            }
            assertThat(ended.await(2, TimeUnit.MINUTES)).isTrue();
            assertThat(manager.curl("viewer", "/version", "")).endsWith("200");
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    @Test
    @LongTest
    void commandsInsideTheManagerListAllConfigs() throws Exception {
        assertThat(manager.sh("osmia config ls --format json | grep -c -m 3 '\"data\"'").out()).isEqualTo("3\n");
        assertThat(manager.sh("viewer 'config ls | count'").out()).isEqualTo(manager.configs() + "\n");
        assertThat(manager.sh("viewer < /dev/zero").err()).contains("the line is longer than 65536 bytes");
        assertThat(manager.sh("viewer 'config ls" + " | count".repeat(16) + "'").err())
                .contains("can have 16 commands");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aPlanAddsTenThousandNodesAndNotAMillion() throws Exception {
        // The labels of the added nodes need room in the state.
        IntStream.range(0, 25).forEach(i -> manager.run("config", "rm", "config-" + i));
        Distribution.Result plan =
                manager.node.installedCli("cluster", "what-if", "--add-nodes", "10000", "--like", "full");
        assertThat(plan.out()).as(plan.err()).contains("The cluster would converge");

        String add = "{\"addNodes\":{\"count\":10000,\"likeNodeId\":\"" + manager.node.id().orElseThrow() + "\"}}";
        try (PageSocket page = new PageSocket(manager.viewersLogin())) {
            assertThat(page.call("Plans/GetPlan", "{\"changes\":[" + (add + ",").repeat(99) + add + "]}").toString())
                    .contains("RESOURCE_EXHAUSTED");
        }
    }
}
