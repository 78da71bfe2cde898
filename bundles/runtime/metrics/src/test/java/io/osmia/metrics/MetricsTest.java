package io.osmia.metrics;

import static io.osmia.settings.node.NodeSetting.LISTEN_METRICS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.roles.ManagerRole;
import io.osmia.roles.WorkerRole;
import io.osmia.store.Table;
import io.osmia.store.loop.Simulation;
import io.osmia.store.machine.LocalStore;
import io.osmia.text.HostPort;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Metrics over HTTP. */
@DisplayName("rule 9.4")
class MetricsTest {

    private static final int CONNECTIONS = 16;

    static {
        // As bin/osmia does for a node. The JDK reads it once.
        System.setProperty("jdk.httpserver.maxConnections", "" + CONNECTIONS);
    }

    private record Ids(String nodeId, String clusterId) implements WorkerRole, ManagerRole {}

    private final SchedulingDelay delay = new SchedulingDelay();
    private final LogDelays log = new LogDelays();
    private final MetricsComponent component = new MetricsComponent(Map.of(LISTEN_METRICS, ":0")::get, delay, log);
    private final HttpClient client = HttpClient.newHttpClient();

    @AfterEach
    void close() {
        client.close();
        component.close();
    }

    private HttpResponse<String> ask(String method, String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://" + component.address().orElseThrow() + path);
        return client.send(
                HttpRequest.newBuilder(uri).method(method, BodyPublishers.noBody()).timeout(Duration.ofSeconds(60))
                        .build(),
                BodyHandlers.ofString());
    }

    private List<String> values() throws IOException, InterruptedException {
        return ask("GET", "/metrics").body().lines().filter(line -> !line.startsWith("#")).toList();
    }

    private static Task task(int number, TaskState state) {
        return Task.newBuilder().setId("t" + number).setStatus(TaskStatus.newBuilder().setState(state)).build();
    }

    @Test
    void aManagerCountsTheObjectsOfTheCluster() throws Exception {
        try (LocalStore store = new LocalStore(() -> Instant.EPOCH)) {
            store.update(1, tx -> {
                tx.create(Table.SERVICES, Service.newBuilder().setId("s1").build());
                tx.create(Table.NODES, Node.newBuilder()
                        .setId("n1")
                        .setStatus(NodeStatus.newBuilder().setState(NodeStatus.State.READY))
                        .build());
                tx.create(Table.TASKS, task(1, TaskState.RUNNING));
                tx.create(Table.TASKS, task(2, TaskState.RUNNING));
                tx.create(Table.TASKS, task(3, TaskState.FAILED));
                return null;
            });
            component.store = store;
            component.manager = new Ids("n1", "c1");
            component.node = new Ids("n1", "c1");
            component.leadership = () -> 1;
            assertThat(values())
                    .contains(
                            "swarm_node_info{node_id=\"n1\",swarm_id=\"c1\"} 1",
                            "swarm_node_manager 1.0",
                            "swarm_manager_leader 1.0",
                            "swarm_manager_nodes{state=\"ready\"} 1.0",
                            "swarm_manager_nodes{state=\"down\"} 0.0",
                            "swarm_manager_tasks_total{state=\"running\"} 2.0",
                            "swarm_manager_tasks_total{state=\"failed\"} 1.0",
                            "swarm_manager_tasks_total{state=\"pending\"} 0.0",
                            "swarm_manager_services_total 1.0",
                            "swarm_manager_configs_total 0.0")
                    .noneMatch(line -> line.contains("unrecognized"));
        }
    }

    @Test
    void theLeaderMeasuresHowLongTasksTakeUntilTheyRun() throws Exception {
        Simulation simulation = new Simulation(Instant.parse("2026-01-01T00:00:00Z"));
        LocalStore store = simulation.store();
        simulation.add("delay", delay);
        for (int seconds : List.of(2, 30)) {
            store.update(1, tx -> tx.create(Table.TASKS, task(seconds, TaskState.NEW)));
            simulation.advance(Duration.ofSeconds(seconds));
            for (TaskState state : List.of(TaskState.STARTING, TaskState.RUNNING, TaskState.RUNNING,
                    TaskState.COMPLETE)) {
                store.update(1, tx -> tx.update(Table.TASKS, tx.get(Table.TASKS, "t" + seconds).toBuilder()
                        .setStatus(TaskStatus.newBuilder().setState(state))
                        .build()));
            }
        }
        simulation.settle();
        String name = "swarm_dispatcher_scheduling_delay_seconds";
        assertThat(values())
                .contains(
                        name + "_bucket{le=\"1.0\"} 0",
                        name + "_bucket{le=\"2.5\"} 1",
                        name + "_bucket{le=\"10.0\"} 1",
                        name + "_bucket{le=\"+Inf\"} 2",
                        name + "_count 2",
                        name + "_sum 32.0");
    }

    @Test
    void theLogSaysHowLongItTakes() throws Exception {
        log.committed(Duration.ofMillis(7));
        log.committed(Duration.ofMillis(300));
        log.snapshotTaken(Duration.ofSeconds(20));
        assertThat(values())
                .contains(
                        "swarm_raft_transaction_latency_seconds_bucket{le=\"0.01\"} 1",
                        "swarm_raft_transaction_latency_seconds_sum 0.307",
                        "swarm_raft_snapshot_latency_seconds_bucket{le=\"10.0\"} 0",
                        "swarm_raft_snapshot_latency_seconds_count 1");
    }

    @Test
    void aWorkerOnlyKnowsItself() throws Exception {
        component.node = new Ids("n2", "c1");
        assertThat(values())
                .contains("swarm_node_info{node_id=\"n2\",swarm_id=\"c1\"} 1", "swarm_node_manager 0.0")
                .filteredOn(line -> line.startsWith("swarm_manager"))
                .allMatch(line -> line.endsWith(" 0.0"));
    }

    @Test
    void theFormatIsThatOfPrometheus() throws Exception {
        HttpResponse<String> answer = ask("GET", "/metrics?name=x");
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("Content-Type"))
                .hasValue("text/plain; version=0.0.4; charset=utf-8");
        assertThat(answer.body()).contains("# TYPE swarm_manager_tasks_total gauge\n");
    }

    @Test
    void nothingElseIsAnswered() throws Exception {
        for (String path : List.of("/", "/metrics/", "/metricsx", "/-/healthy")) {
            assertThat(ask("GET", path).statusCode()).as(path).isEqualTo(404);
        }
        for (String method : List.of("POST", "HEAD", "DELETE")) {
            HttpResponse<String> answer = ask(method, "/metrics");
            assertThat(answer.statusCode()).as(method).isEqualTo(405);
            assertThat(answer.headers().firstValue("Allow")).hasValue("GET");
        }
    }

    @Test
    void connectionsAreBounded() throws Exception {
        HostPort address = component.address().orElseThrow();
        List<Socket> open = new ArrayList<>();
        try {
            int refused = 0;
            for (int i = 0; i < CONNECTIONS + 1; i++) {
                Socket socket = new Socket(address.host(), address.port());
                open.add(socket);
                socket.setSoTimeout(60_000);
                refused += isAnswered(socket) ? 0 : 1;
            }
            assertThat(refused).isEqualTo(1);
        } finally {
            for (Socket socket : open) {
                socket.close();
            }
        }
    }

    private static boolean isAnswered(Socket socket) {
        try {
            socket.getOutputStream()
                    .write("GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return socket.getInputStream().read() >= 0;
        } catch (IOException e) {
            return false; // the server reset the connection
        }
    }

    @Test
    void itIsOffUntilItIsToldWhere() {
        assertThat(new MetricsComponent(Map.of(LISTEN_METRICS, "")::get, delay, log).address()).isEmpty();
    }

    @Test
    void withoutAHostItIsForThisMachineAlone() {
        assertThat(component.address().orElseThrow().host()).isEqualTo("127.0.0.1");
    }

    @Test
    void anAddressThatIsTakenIsNamedAndTheNodeGoesOn() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            assertThatThrownBy(() -> new MetricsServer(HostPort.parse(address), MetricSnapshots::of))
                    .hasMessage("cannot listen on " + address
                            + ": Address already in use; stop the program that listens there, or"
                            + " give another address with --listen-metrics [HOST]:PORT, and start the node again");
            assertThat(new MetricsComponent(Map.of(LISTEN_METRICS, address)::get, delay, log).address()).isEmpty();
            assertThatThrownBy(() -> new MetricsServer(HostPort.parse("192.0.2.1:19090"), MetricSnapshots::of))
                    .hasMessageContaining("this machine has no such address, give another with --listen-metrics");
        }
    }
}
