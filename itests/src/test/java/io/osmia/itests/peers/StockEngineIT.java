package io.osmia.itests.peers;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.StatusRuntimeException;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateEngine;
import io.osmia.engines.PrivatePodman;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.Ports;
import io.osmia.wire.swarmkit.ListClustersRequest;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stock Docker Engines from Debian in swarm mode, as workers of an Osmia cluster. Its two managers run the same images, one
 * with Docker and one with Podman.
 */
@ExtendWith(NodeLogs.class)
@Tag("engine")
class StockEngineIT {

    private static final String IMAGE = PrivateDocker.IMAGE;
    private static final String READY = "HTTP/1.0 200 ";

    @TempDir
    static Path dir;

    private static final List<AutoCloseable> OPEN = new ArrayList<>();
    private static final List<Path> FOLDERS = new ArrayList<>();
    private static boolean started;
    private static Namespace network;
    private static Cluster cluster;
    private static Dockerd first;
    private static String firstId = "";

    /** Runs before each test instead of once before all, so that each skipped test is counted and has a reason. */
    @BeforeEach
    void startClusterOnce() throws Exception {
        if (started) {
            return;
        }
        network = opened(Namespace.open());
        PrivateEngine docker = opened(PrivateDocker.start());
        PrivateEngine podman = opened(PrivatePodman.start());
        cluster = opened(Cluster.in(dir.resolve("c")));
        FOLDERS.addAll(List.of(dir, docker.socket().getParent(), podman.socket().getParent()));
        Path none = dir.resolve("none");
        Settings.isolated(cluster.add("m1"), docker.socket(), none).by(network.command()).start();
        Node second = cluster.newcomer("m2", cluster.tokens().getManager()).by(network.command());
        Settings.isolated(second, none, podman.socket()).launch();
        cluster.awaitManager(second);
        first = engine("e1", "--bridge=" + Namespace.BRIDGE);
        firstId = join(first);
        join(engine("e2", "--bridge=none"));
        started = true;
    }

    private static <T extends AutoCloseable> T opened(T resource) {
        OPEN.addFirst(resource);
        return resource;
    }

    private static Dockerd engine(String name, String... flags) throws Exception {
        Dockerd engine = opened(Dockerd.in(network, dir.resolve(name), flags));
        engine.importBusybox(IMAGE);
        return engine;
    }

    /** Returns the id of the new node, which is READY. */
    private static String join(Dockerd engine) throws Exception {
        Set<String> before = ready();
        assertThat(engine.join(address(), cluster.tokens().getWorker())).startsWith(READY);
        await("the engine is READY", () -> ready().size() > before.size());
        return ready().stream().filter(id -> !before.contains(id)).findFirst().orElseThrow();
    }

    private static String address() throws IOException {
        return cluster.anyManager().remoteAddress();
    }

    @AfterAll
    static void end() {
        Closing.all(OPEN);
    }

    /** One task on each node, and one more as a process: none leaves its secret where others could read it. */
    @Test
    void oneServiceRunsOnAllNodesAndItsSecretLeavesNoTraces() throws Exception {
        String secret = "of-nobody-else-" + System.nanoTime();
        String config = "for-everybody-" + System.nanoTime();
        String variable = "in-the-environment-" + System.nanoTime();
        create("secret", "key", secret);
        create("config", "app", config);
        String[] flags = {"--secret", "key", "--config", "app", "--env", "SHOWN=" + variable};
        String program = "md5sum < /run/secrets/key; cat /app; echo; touch /tmp/ok; exec sleep 100000";
        service("everywhere", program, with(flags, "--replicas", "4", "--replicas-max-per-node", "1",
                "--health-cmd", "test -f /tmp/ok", "--health-interval", "1s"));
        service("process", program, with(flags, "--image", "osmia/host"));
        awaitRunning("everywhere", 4);
        awaitRunning("process", 1);

        String logs = osmia("service", "logs", "everywhere");
        assertThat(logs.lines().filter(line -> line.endsWith(config))).as(logs).hasSize(4);

        assertThat(Traces.of(secret, FOLDERS)).isEmpty();
        assertThat(Traces.of(config, FOLDERS)).as("the output of the tasks").isNotEmpty();
        assertThat(Traces.of(variable, FOLDERS)).as("environments").anyMatch(file -> file.endsWith("environ"));
        osmia("service", "rm", "everywhere");
        osmia("service", "rm", "process");
    }

    @Test
    void aPortOfTheEngineLeadsToItsTask() throws Exception {
        String port = Integer.toString(Ports.free());
        service("web", "echo hello > /tmp/index.html; exec httpd -f -p 80 -h /tmp",
                "--constraint", "node.id==" + firstId, "--publish", "published=" + port + ",target=80,mode=host");
        awaitRunning("web", 1);
        assertThat(Distribution.run(Map.of(), network.command("busybox", "wget", "-qO-", "http://127.0.0.1:" + port)))
                .extracting(Distribution.Result::out)
                .isEqualTo("hello\n");
        osmia("service", "rm", "web");
    }

    @Test
    @LongTest
    void tasksRunOnThroughRenewalsAndWithAnotherLeader() throws Exception {
        service("steady", "exec sleep 100000", "--constraint", "node.role==worker", "--replicas", "2",
                "--replicas-max-per-node", "1");
        awaitRunning("steady", 2);
        Set<String> before = ids(tasks("steady"));
        renewAll();
        // Each engine has to connect to the new leader with its new certificate, and to renew that again.
        String next = cluster.leader() == cluster.node("m1") ? "m2" : "m1";
        osmia("cluster", "leader", next);
        await("all nodes are READY", () -> ready().size() == 4);
        renewAll();
        assertThat(ids(tasks("steady"))).as("none was replaced").isEqualTo(before);
        assertThat(running("steady")).hasSize(2);

        first.restart();
        await("the task of the restarted engine is replaced", () -> tasks("steady").size() == 3);
        awaitRunning("steady", 2);
        osmia("service", "rm", "steady");
    }

    @Test
    @LongTest
    void aJobCompletesAsOftenAsItShouldAlthoughTheLeaderIsKilled() throws Exception {
        service("job", "sleep 0.3; echo done", "--mode", "replicated-job", "--replicas", "20", "--max-concurrent", "5");
        await("some have completed", () -> completed("job") >= 5);
        Node leader = cluster.leader();
        leader.kill();
        leader.launch();
        await("all have completed", () -> completed("job") == 20);
        assertThat(tasks("job")).hasSize(20);
        String logs = osmia("service", "logs", "job");
        assertThat(logs.lines().filter(line -> line.endsWith("done"))).as(logs).hasSize(20);
        osmia("service", "rm", "job");
    }

    @Test
    @LongTest
    void oneThatWantsToBeAManagerIsToldWhatToDoAndLeavesAsAWorker() throws Exception {
        Dockerd engine = engine("e3", "--bridge=none");
        int before = nodes().size();
        assertThat(engine.join(address(), cluster.tokens().getManager()))
                .startsWith("HTTP/1.0 4")
                .contains("join as a worker, with the token that 'osmia cluster join-token worker' prints");
        assertThat(nodes()).as("it leaves no record").hasSize(before);

        String id = join(engine);
        Distribution.Result promotion = cluster.anyManager().cli("node", "promote", id);
        assertThat(promotion.code()).isNotZero();
        assertThat(promotion.err()).contains("can only be a worker here");

        service("moving", "exec sleep 100000", "--constraint", "node.id==" + id);
        awaitRunning("moving", 1);
        osmia("node", "drain", id);
        await("it has no tasks", () -> running("moving").isEmpty());
        assertThat(engine.leave()).startsWith(READY);
        await("it is DOWN", () -> !ready().contains(id));
        osmia("node", "rm", id);
        osmia("service", "rm", "moving");
    }

    /** Rotates the root, so that each node gets a new certificate at once. */
    private static void renewAll() throws Exception {
        osmia("cluster", "update", "--rotate-ca");
        await("each node has a new certificate", () -> !cluster.anyManager().linearizable()
                .listClusters(ListClustersRequest.getDefaultInstance())
                .getClusters(0)
                .getRootCa()
                .hasRootRotation());
    }

    private static void create(String kind, String name, String text) throws Exception {
        Path file = Files.createTempFile("osmia", "");
        try {
            osmia(kind, "create", name, Files.writeString(file, text).toString());
        } finally {
            Files.delete(file);
        }
    }

    private static String[] with(String[] flags, String... more) {
        return Stream.of(flags, more).flatMap(Stream::of).toArray(String[]::new);
    }

    /** Creates a service that runs a shell script. */
    private static void service(String name, String program, String... flags) throws Exception {
        List<String> words = new ArrayList<>(List.of("service", "create", "--name", name, "--stop-signal", "KILL"));
        if (!List.of(flags).contains("--image")) {
            Collections.addAll(words, "--image", IMAGE);
        }
        Collections.addAll(words, flags);
        Collections.addAll(words, "--command", "sh", "--args", "-c", "--args", program);
        osmia(words.toArray(String[]::new));
    }

    /** Runs a command that has to succeed. */
    private static String osmia(String... words) throws Exception {
        Distribution.Result result = cluster.anyManager().cli(words);
        assertThat(result.code()).as(result.err()).isZero();
        return result.out();
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .atMost(Node.SOON)
                .pollInterval(Duration.ofMillis(50))
                .ignoreException(StatusRuntimeException.class)
                .until(condition);
    }

    private static List<io.osmia.wire.swarmkit.Node> nodes() {
        return cluster.anyManager().linearizable().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList();
    }

    private static Set<String> ready() {
        return nodes().stream()
                .filter(node -> node.getStatus().getState() == NodeStatus.State.READY)
                .map(io.osmia.wire.swarmkit.Node::getId)
                .collect(Collectors.toSet());
    }

    private static List<Task> tasks(String service) {
        return cluster.anyManager().linearizable()
                .listTasks(ListTasksRequest.getDefaultInstance())
                .getTasksList().stream()
                .filter(task -> task.getServiceAnnotations().getName().equals(service))
                .toList();
    }

    private static Set<String> ids(List<Task> tasks) {
        return tasks.stream().map(Task::getId).collect(Collectors.toSet());
    }

    private static List<Task> running(String service) {
        return tasks(service).stream()
                .filter(task -> task.getDesiredState() == TaskState.RUNNING
                        && task.getStatus().getState() == TaskState.RUNNING)
                .toList();
    }

    private static void awaitRunning(String service, int count) {
        await(count + " tasks of " + service + " run", () -> running(service).size() == count);
    }

    private static long completed(String service) {
        return tasks(service).stream().filter(task -> task.getStatus().getState() == TaskState.COMPLETE).count();
    }
}
