package io.osmia.junit;

import com.google.protobuf.util.Durations;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.embed.NodeBuilder;
import io.osmia.embed.NodeState;
import io.osmia.tck.FakeExecutor;
import io.osmia.wire.osmia.ManagersGrpc;
import io.osmia.wire.osmia.TransferLeadershipRequest;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.ReplicatedService;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.UpdateClusterRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives a test a cluster of real nodes in its JVM, with raft and TLS on loopback. Each node has a scripted executor.
 *
 * <pre>
 * &#64;RegisterExtension
 * static final OsmiaCluster cluster = OsmiaCluster.managers(3);
 *
 * &#64;Test
 * void survivesAChangeOfLeader() {
 *     var web = cluster.client().services().create(OsmiaCluster.service("web", 3).build());
 *     cluster.changeLeader();
 *     web.awaitConverged(Duration.ofSeconds(30));
 * }
 * </pre>
 *
 * In a static field the tests of the class share one cluster; in another field each test has its own.
 */
public final class OsmiaCluster implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

    /** Time limit for each wait; only a broken cluster reaches it. */
    static final Duration BOUND = Duration.ofMinutes(2);

    private static final Duration POLL = Duration.ofMillis(10);

    private final int managers;
    private final List<ClusterNode> nodes = new CopyOnWriteArrayList<>();
    private final OsmiaClient client = OsmiaClient.over(new AnyManager()).retryingFor(BOUND).linearizable();
    private int workers;
    private Consumer<NodeBuilder> choices = builder -> {};
    private @Nullable Duration heartbeat;
    private @Nullable Path dir;
    /** The id of the class or test for which the cluster runs; empty while it does not run. */
    private String owner = "";

    private OsmiaCluster(int managers) {
        this.managers = managers;
    }

    /** A cluster with this number of managers, at least one. They are named {@code manager-1} and so on, and run tasks too. */
    public static OsmiaCluster managers(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("a cluster needs at least one manager, not " + count);
        }
        return new OsmiaCluster(count);
    }

    /** Adds workers, which are named {@code worker-1} and so on. */
    public OsmiaCluster workers(int count) {
        workers = count;
        return this;
    }

    /** Adds plugins or settings. It is called for each start of each node. */
    public OsmiaCluster eachNode(Consumer<NodeBuilder> more) {
        choices = choices.andThen(more);
        return this;
    }

    /**
     * Sets the interval of heartbeats: at least 1 s, by default 5 s. A stopped node is down after three of them, so a short interval
     * speeds up such tests; but on a busy machine a running node may then miss them too.
     */
    public OsmiaCluster heartbeat(Duration interval) {
        heartbeat = interval;
        return this;
    }

    /** The spec of a replicated service for the scripted executor. Its tasks run until they are stopped or told to exit. */
    public static ServiceSpec.Builder service(String name, int replicas) {
        return ServiceSpec.newBuilder()
                .setAnnotations(Annotations.newBuilder().setName(name))
                .setReplicated(ReplicatedService.newBuilder().setReplicas(replicas))
                .setTask(TaskSpec.newBuilder()
                        .setContainer(ContainerSpec.newBuilder().setImage(FakeExecutor.IMAGE).addCommand("sleep")));
    }

    /** A client that uses any running manager, repeats calls over a change of leader, and reads all earlier writes. */
    public OsmiaClient client() {
        return client;
    }

    /** All nodes, also stopped ones; managers come first. */
    public List<ClusterNode> nodes() {
        return List.copyOf(nodes);
    }

    /** The node with this name or id. */
    public ClusterNode node(String nameOrId) {
        return nodes.stream().filter(node -> node.name().equals(nameOrId) || node.id().equals(nameOrId)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no node '" + nameOrId + "'; there are " + nodes));
    }

    /** The node to which the task is assigned. */
    public ClusterNode nodeOf(Task task) {
        return node(task.getNodeId());
    }

    /** Waits until a node leads, and returns it. */
    public ClusterNode leader() {
        long start = System.nanoTime();
        while (true) {
            List<ClusterNode> leading = runningManagers().filter(node -> state(node).isLeader()).toList();
            if (leading.size() == 1) {
                return leading.getFirst();
            }
            if (System.nanoTime() - start > BOUND.toNanos()) {
                throw new IllegalStateException("no leader after " + BOUND.toSeconds() + " s; of " + managers
                        + " managers these run: " + runningManagers().toList());
            }
            client.sleep(POLL);
        }
    }

    /** Makes another running manager the leader, and returns it once it leads. */
    public ClusterNode changeLeader() {
        ClusterNode former = leader();
        ClusterNode next = runningManagers().filter(node -> node != former).findFirst()
                .orElseThrow(() -> new IllegalStateException("no manager runs besides the leader " + former));
        changeLeader(next);
        return next;
    }

    /** Makes this manager the leader, and waits until it leads. */
    public void changeLeader(ClusterNode next) {
        if (!next.isRunning() || !state(next).isManager()) {
            throw new IllegalArgumentException(next + " cannot lead: it is no running manager");
        }
        long start = System.nanoTime();
        // On a busy machine a transfer can time out, or another manager can win the election.
        for (ClusterNode now = leader(); now != next; now = leader()) {
            if (System.nanoTime() - start > BOUND.toNanos()) {
                throw new IllegalStateException(next + " does not lead after " + BOUND.toSeconds() + " s");
            }
            try {
                ManagersGrpc.newBlockingStub(now.embedded().client().channel()).withDeadlineAfter(BOUND)
                        .transferLeadership(TransferLeadershipRequest.newBuilder().setNodeId(next.id()).build());
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                    throw e;
                }
            }
            client.sleep(POLL);
        }
    }

    /** Starts all stopped nodes at once, and waits until they are ready. */
    public void startAll() {
        nodes.stream().filter(node -> state(node).phase() == NodeState.Phase.ENDED).forEach(ClusterNode::launch);
        nodes.forEach(ClusterNode::awaitReady);
    }

    private Stream<ClusterNode> runningManagers() {
        return nodes.stream().filter(node -> node.isRunning() && state(node).isManager());
    }

    private static NodeState state(ClusterNode node) {
        return node.embedded().state();
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        beforeEach(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        if (owner.isEmpty()) {
            owner = context.getUniqueId(); // JUnit calls the after methods also when the start fails
            dir = Files.createTempDirectory("osmia");
            form();
        }
    }

    private void form() {
        ClusterNode first = add("manager-1", builder -> {});
        first.awaitReady();
        Cluster cluster = client.clusters().list().getFirst();
        if (heartbeat != null) {
            ClusterSpec.Builder spec = cluster.getSpec().toBuilder();
            spec.getDispatcherBuilder().setHeartbeatPeriod(Durations.fromNanos(heartbeat.toNanos()));
            client.control().updateCluster(UpdateClusterRequest.newBuilder().setClusterId(cluster.getId())
                    .setClusterVersion(cluster.getMeta().getVersion()).setSpec(spec).build());
        }
        JoinTokens tokens = cluster.getRootCa().getJoinTokens();
        String address = first.embedded().address();
        for (int i = 2; i <= managers; i++) {
            add("manager-" + i, builder -> builder.join(address, tokens.getManager()));
        }
        for (int i = 1; i <= workers; i++) {
            add("worker-" + i, builder -> builder.join(address, tokens.getWorker()));
        }
        nodes.forEach(ClusterNode::awaitReady);
    }

    private ClusterNode add(String name, Consumer<NodeBuilder> joining) {
        ClusterNode node = new ClusterNode(name, Objects.requireNonNull(dir).resolve(name), joining.andThen(choices));
        nodes.add(node);
        return node;
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        if (owner.equals(context.getUniqueId())) {
            owner = "";
            nodes.forEach(node -> node.embedded().stop());
            nodes.forEach(ClusterNode::stop);
            nodes.clear();
            if (dir != null) {
                delete(dir);
                dir = null;
            }
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        afterEach(context);
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Passes each call to a running manager. Without one, the first node refuses it with its reason. */
    private final class AnyManager extends Channel {

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            Optional<ClusterNode> manager = runningManagers().findFirst().or(() -> nodes.stream().findFirst());
            return manager.orElseThrow(() -> new IllegalStateException(
                    "the cluster does not run; its field needs the annotation @RegisterExtension"))
                    .embedded().client().channel().newCall(method, options);
        }

        @Override
        public String authority() {
            return "localhost";
        }
    }
}
