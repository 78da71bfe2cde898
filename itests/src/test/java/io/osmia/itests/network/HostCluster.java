package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.StatusRuntimeException;
import io.osmia.engines.PrivateEngine;
import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.model.Subnet;
import io.osmia.wire.osmia.LoginRequest;
import io.osmia.wire.osmia.RegistriesGrpc;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.ListClustersRequest;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.RaftMemberStatus.Reachability;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.function.Executable;

/** A cluster with a machine for each node, and one for a client outside of it. The nodes run isolated processes. */
public final class HostCluster implements AutoCloseable {

    private final Path dir;
    private final int machines;
    private final Hosts hosts;
    private final List<Node> nodes = new ArrayList<>();
    private final List<PrivateEngine> engines = new ArrayList<>();
    private final Map<String, String> settings =
            new TreeMap<>(Map.of("io.osmia.executor.process.cfg", "enabled = true\nmode = isolated\n"));

    private final Map<Integer, List<String>> wrappers = new TreeMap<>();
    private boolean everywhere;
    private boolean dockerPort;
    private boolean plain;
    private Path launcher = Path.of(Distribution.launcher());

    public HostCluster(Path dir, int machines) throws IOException, InterruptedException {
        this.dir = dir;
        this.machines = machines;
        this.hosts = new Hosts(machines + 1);
    }

    /** Gives each node a file below {@code conf/}. */
    public HostCluster with(String file, String text) {
        settings.put(file, text);
        return this;
    }

    /** Gives one node a file below {@code conf/}. */
    public HostCluster with(int host, String file, String text) throws IOException {
        Files.writeString(Files.createDirectories(dir.resolve("n" + host).resolve("conf")).resolve(file), text);
        return this;
    }

    /** Turns a node's executor off, and keeps it from the default socket, where it would still look for its former tasks. */
    public HostCluster withoutDocker(int host) throws IOException {
        return with(host, "io.osmia.executor.docker.cfg",
                "enabled = false\nhost = unix://" + dir.resolve("none") + "\n");
    }

    /** See {@link #withoutDocker}. */
    public HostCluster withoutPodman(int... numbers) throws IOException {
        for (int host : numbers) {
            with(host, "io.osmia.executor.podman.cfg", "enabled = false\nsocket = " + dir.resolve("none") + "\n");
        }
        return this;
    }

    /** Starts the node of a machine through this command, as {@link Node#by} does. */
    public HostCluster by(int host, List<String> wrapper) {
        wrappers.put(host, wrapper);
        return this;
    }

    /** Takes over an engine on one of the machines, to end it after the nodes and before the machines. */
    public <T extends PrivateEngine> T own(T engine) {
        engines.add(engine);
        return engine;
    }

    /** Lets the nodes listen on all addresses, as they do by default. */
    public HostCluster listeningEverywhere() {
        everywhere = true;
        return this;
    }

    /** Lets the first node serve Docker's API with TLS on port 2376. */
    HostCluster withDockerPort() {
        dockerPort = true;
        return this;
    }

    /** Turns WireGuard off before the second node joins. */
    public HostCluster withoutWireGuard() {
        plain = true;
        return this;
    }

    /** Sets the installation from which the nodes start. */
    public HostCluster of(Path command) {
        launcher = command;
        return this;
    }

    /** Starts one node after the other. The first one founds the cluster, the others join it with the token for their role. */
    public HostCluster start(Function<JoinTokens, String> role) throws IOException {
        for (int host = 1; host <= machines; host++) {
            Node node = addNode();
            if (host == 1 && dockerPort) {
                node.flag("--listen-docker", hosts.address(1) + ":2376");
            }
            if (host > 1) {
                node.flag("--join-addr", hosts.address(1) + ":4242")
                        .environment("OSMIA_JOIN_TOKEN", role.apply(tokens()));
            }
            node.launch();
            awaitJoined(host);
            if (host == 1 && plain) {
                assertThat(node.cli("cluster", "update", "--wireguard=false").code()).isZero();
            }
        }
        return this;
    }

    /** Waits for the nodes up to this machine. */
    void awaitJoined(int host) {
        await("node " + host + " is ready", () -> readyNodes().filter(HostCluster::hasJoined).count() == host);
    }

    /** A manager is ready before it has joined the raft group. The loss of another manager in between costs the quorum. */
    private static boolean hasJoined(io.osmia.wire.swarmkit.Node node) {
        return node.getSpec().getDesiredRole() != NodeRole.MANAGER
                || node.getManagerStatus().getReachability() == Reachability.REACHABLE;
    }

    /** Gives the next machine its node, which the caller starts. */
    Node addNode() throws IOException {
        nodes.add(node(nodes.size() + 1));
        return nodes.getLast();
    }

    private Node node(int host) throws IOException {
        Path state = dir.resolve("n" + host);
        Path conf = Files.createDirectories(state.resolve("conf"));
        for (Map.Entry<String, String> file : settings.entrySet()) {
            Files.writeString(conf.resolve(file.getKey()), file.getValue());
        }
        return new Node(state, "--hostname", "n" + host, "--listen-remote-api",
                (everywhere ? "0.0.0.0" : hosts.address(host)) + ":4242")
                .of(launcher)
                .by(Stream.concat(hosts.node(host).stream(), wrappers.getOrDefault(host, List.of()).stream()).toList());
    }

    JoinTokens tokens() {
        return manager().control()
                .listClusters(ListClustersRequest.getDefaultInstance())
                .getClusters(0)
                .getRootCa()
                .getJoinTokens();
    }

    public Hosts hosts() {
        return hosts;
    }

    /** The node of a machine, which counts from 1. */
    public Node on(int host) {
        return nodes.get(host - 1);
    }

    /** The machine on which a task runs. */
    public int hostOf(Task task) {
        return 1 + nodes.stream().map(node -> node.id().orElseThrow()).toList().indexOf(task.getNodeId());
    }

    /** The first manager whose process runs. */
    public Node manager() {
        Node manager = nodes.stream().filter(Node::isAlive).findFirst().orElseThrow();
        manager.channel().resetConnectBackoff();
        return manager;
    }

    /** The manager that leads, once there is one. */
    public Node leader() {
        List<Node> leading = new ArrayList<>();
        await("a leader", () -> {
            for (Node node : nodes) {
                node.channel().resetConnectBackoff();
                if (node.isAlive() && Files.exists(node.socket()) && node.managerStatus().getMember().getLeader()) {
                    leading.add(node);
                }
            }
            return !leading.isEmpty();
        });
        return leading.getFirst();
    }

    long ready() {
        return readyNodes().count();
    }

    private Stream<io.osmia.wire.swarmkit.Node> readyNodes() {
        return manager().control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                .filter(node -> node.getStatus().getState() == NodeStatus.State.READY);
    }

    public static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .atMost(Node.SOON)
                .pollInterval(Duration.ofMillis(100))
                .ignoreException(StatusRuntimeException.class)
                .until(condition);
    }

    /** Runs a command that has to succeed. */
    public String osmia(String... words) throws IOException, InterruptedException {
        Distribution.Result result = manager().cli(words);
        assertThat(result.err()).isEmpty();
        return result.out().strip();
    }

    Distribution.Result doctor(int host) throws IOException, InterruptedException {
        return doctor(host, on(host).stateDir());
    }

    Distribution.Result doctor(int host, Path stateDir) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(hosts.node(host));
        command.addAll(List.of(Distribution.launcher(), "node", "doctor", "--state-dir", stateDir.toString()));
        return Distribution.run(Map.of(), command);
    }

    /** Stores the credentials for the registry in the cluster. */
    public void logIn(PrivateRegistry registry) {
        String auth = "{\"username\": \"%s\", \"password\": \"%s\"}".formatted(PrivateRegistry.USER,
                PrivateRegistry.PASSWORD);
        RegistriesGrpc.newBlockingStub(manager().channel())
                .login(LoginRequest.newBuilder().setRegistry(registry.address())
                        .setRegistryAuth(Base64.getUrlEncoder().encodeToString(auth.getBytes(StandardCharsets.UTF_8)))
                        .build());
    }

    /** Creates a service that runs a program of Perl. */
    public void service(String name, String program, String... flags) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("service", "create", "--name", name, "--image", "osmia/host"));
        words.addAll(List.of(flags));
        for (String word : List.of("perl", "-MIO::Socket", "-e", program)) {
            words.addAll(List.of("--command", word));
        }
        osmia(words.toArray(String[]::new));
    }

    /** Creates a service with one task on this machine, and waits until it runs. */
    Task task(String name, int host, String program, String... flags) throws IOException, InterruptedException {
        service(name, program,
                Stream.concat(Stream.of("--constraint", "node.hostname==n" + host), Stream.of(flags))
                        .toArray(String[]::new));
        awaitRunning(name, 1);
        return running(name).getFirst();
    }

    /** The command prefix that runs a program with the network and the files of a task. */
    public static List<String> inside(Task task) {
        return List.of("nsenter", "--mount", "--net", "--target",
                Integer.toString(task.getStatus().getContainer().getPid()));
    }

    /** The address of a task in the last of its networks. */
    public static String address(Task task) {
        return Subnet.withoutBits(task.getNetworksList().getLast().getAddresses(0));
    }

    /** Kills the node of a machine, runs the work, and starts the node again. */
    public void whileStopped(int host, Executable work) throws Throwable {
        Node node = on(host);
        node.kill();
        try {
            work.execute();
        } finally {
            long sessions = sessions(node);
            node.launch();
            await("node " + host + " is back", () -> sessions(node) > sessions && ready() == machines);
        }
    }

    /** Restarts the node of a machine with the present build. */
    public void upgrade(int host) throws Throwable {
        whileStopped(host, () -> on(host).of(Path.of(Distribution.launcher())));
    }

    /** Kills all nodes, and starts them with the present build. */
    public void upgradeAtOnce() throws Throwable {
        List<Node> all = IntStream.rangeClosed(1, machines).mapToObj(this::on).toList();
        Map<Node, Long> sessions = new HashMap<>();
        for (Node node : all) {
            node.kill();
        }
        for (Node node : all) {
            sessions.put(node, sessions(node));
            node.of(Path.of(Distribution.launcher())).launch();
        }
        for (Node node : all) {
            await("all nodes are back", () -> sessions(node) > sessions.get(node) && ready() == machines);
        }
    }

    /** The number of sessions that the node has had with managers. */
    public static long sessions(Node node) throws IOException {
        return node.logText().lines().filter(line -> line.matches(".*(?<!no )session with .* at .*")).count();
    }

    public List<Task> running(String service) {
        return manager().running().stream()
                .filter(task -> task.getServiceAnnotations().getName().equals(service))
                .toList();
    }

    /** Waits until the update message of a service begins with the text. */
    public void awaitUpdate(String service, String message) {
        await(service + ": " + message, () -> manager().control().listServices(ListServicesRequest.getDefaultInstance())
                .getServicesList().stream()
                .anyMatch(each -> each.getSpec().getAnnotations().getName().equals(service)
                        && each.getUpdateStatus().getMessage().startsWith(message)));
    }

    /** Removes all services, and waits until their tasks are gone. */
    public void removeServices() {
        Node node = manager();
        node.cli("service", "ls", "--quiet").lines().forEach(id -> node.cli("service", "rm", id));
        await("no task is left", () -> node.tasks().isEmpty());
    }

    public void awaitRunning(String service, int count) {
        await(count + " tasks of " + service + " run", () -> running(service).size() == count);
    }

    @Override
    public void close() {
        List<AutoCloseable> open = new ArrayList<>(nodes);
        open.addAll(engines);
        open.add(hosts);
        Closing.all(open);
    }
}
