package io.osmia.itests.bench;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.ca.internal.Certificates;
import io.osmia.ca.internal.Identity;
import io.osmia.ca.internal.OwnKeyManager;
import io.osmia.ca.internal.client.TlsChannels;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Pki;
import io.osmia.roles.Channels;
import io.osmia.roles.Credentials;
import io.osmia.wire.swarmkit.CAGrpc;
import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.GetRootCACertificateRequest;
import io.osmia.wire.swarmkit.IssueNodeCertificateRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeCAGrpc;
import io.osmia.wire.swarmkit.NodeCertificateStatusRequest;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Joins {@linkplain SimulatedAgent simulated agents} to a cluster, each with a certificate of its own. */
final class SimulatedAgents implements AutoCloseable {

    /** Number of agents that join at the same time; they mostly wait for the manager. */
    private static final int AT_ONCE = 64;

    private static final long CALL_SECONDS = 120;

    private final String manager;
    private final String token;
    private final Queue<SimulatedAgent> agents = new ConcurrentLinkedQueue<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final Set<String> ours = ConcurrentHashMap.newKeySet();
    private final AtomicInteger names = new AtomicInteger();
    private volatile Predicate<Task> reported = _ -> true;

    SimulatedAgents(String manager, String token) {
        this.manager = manager;
        this.token = token;
    }

    /** The agents connect to the present leader. */
    static SimulatedAgents of(Cluster cluster) {
        return new SimulatedAgents(cluster.apiAddress(cluster.leader()), cluster.tokens().getWorker());
    }

    /** Joins this number of agents and waits until each has a session. */
    void join(int count) throws InterruptedException, ExecutionException {
        byte[] root = root();
        Channels anonymous = NativeChannels.anonymous();
        List<Future<?>> joins = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().factory())) {
            for (int i = 0; i < count; i++) {
                joins.add(threads.submit(() -> joinOne(root, anonymous)));
            }
        }
        for (Future<?> join : joins) {
            join.get();
        }
    }

    private byte[] root() {
        ManagedChannel channel = TlsChannels.unverified().open(manager, Credentials.CA_NAME);
        try {
            return CAGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                    .getRootCACertificate(GetRootCACertificateRequest.getDefaultInstance())
                    .getCertificate()
                    .toByteArray();
        } finally {
            channel.shutdownNow();
        }
    }

    private void joinOne(byte[] root, Channels anonymous) {
        KeyPair keys = Pki.p256();
        byte[] chain = certificate(keys, anonymous);
        Identity identity = new Identity(root, Certificates.parse(root), Certificates.parse(chain), keys.getPrivate());
        SimulatedAgent agent = new SimulatedAgent(
                NativeChannels.presenting(new OwnKeyManager(identity)), manager, description(), failures::add,
                task -> reported.test(task));
        agents.add(agent);
        agent.start().orTimeout(CALL_SECONDS, TimeUnit.SECONDS).join();
    }

    private byte[] certificate(KeyPair keys, Channels anonymous) {
        ManagedChannel channel = anonymous.open(manager, Credentials.CA_NAME);
        try {
            NodeCAGrpc.NodeCABlockingStub ca =
                    NodeCAGrpc.newBlockingStub(channel).withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS);
            String id = ca.issueNodeCertificate(IssueNodeCertificateRequest.newBuilder()
                    .setCsr(ByteString.copyFromUtf8(Pki.request(keys)))
                    .setToken(token)
                    .build())
                    .getNodeId();
            ours.add(id);
            return ca.nodeCertificateStatus(
                    NodeCertificateStatusRequest.newBuilder().setNodeId(id).build())
                    .getCertificate()
                    .getCertificate()
                    .toByteArray();
        } finally {
            channel.shutdownNow();
        }
    }

    private NodeDescription description() {
        int number = names.incrementAndGet();
        return NodeDescription.newBuilder()
                .setHostname("simulated-" + number)
                .setResources(Resources.newBuilder().setNanoCpus(32_000_000_000L).setMemoryBytes(128L << 30))
                .setEngine(EngineDescription.newBuilder().putLabels("zone", "zone-" + number % 4))
                .build();
    }

    /** From now on new tasks stay ASSIGNED. The latch opens when this number of them has arrived. */
    CountDownLatch expectAssigned(int tasks) {
        CountDownLatch arrived = new CountDownLatch(tasks);
        reported = task -> {
            arrived.countDown();
            return task.getDesiredState() != TaskState.RUNNING;
        };
        return arrived;
    }

    /** Opens a call of each agent, whose answers are ignored. */
    <Q, A> List<StreamObserver<Q>> call(BiFunction<ManagedChannel, StreamObserver<A>, StreamObserver<Q>> method) {
        return agents.stream().map(agent -> method.apply(agent.channel(), new Observer<>())).toList();
    }

    /** How many of these nodes are simulated agents and READY. */
    long ready(List<Node> nodes) {
        return nodes.stream()
                .filter(node -> ours.contains(node.getId()))
                .filter(node -> node.getStatus().getState() == NodeStatus.State.READY)
                .count();
    }

    /** Real agents do this about once a minute. The pauses keep the handshakes within the capacity of two processors. */
    void renewSpares() {
        for (SimulatedAgent agent : agents) {
            agent.renewSpares();
            LockSupport.parkNanos(Duration.ofMillis(25).toNanos());
        }
    }

    /** Number of agents with a session that began after this reading of {@link System#nanoTime}. */
    long returnedSince(long time) {
        return agents.stream().filter(agent -> agent.hasSessionSince(time)).count();
    }

    /** Number of sessions and attempts that have failed. */
    int failures() {
        return failures.size();
    }

    /** Fails if an agent has lost a session. */
    void requireAlive() {
        if (!failures.isEmpty()) {
            throw new IllegalStateException(
                    failures.size() + " failures, the first: " + Status.fromThrowable(failures.peek()));
        }
    }

    @Override
    public void close() {
        agents.forEach(SimulatedAgent::close);
    }

    /** Ignores messages; fails if the stream ends early. */
    private final class Observer<T> implements StreamObserver<T> {

        @Override
        public void onNext(T message) {}

        @Override
        public void onError(Throwable e) {
            failures.add(e);
        }

        @Override
        public void onCompleted() {
            failures.add(new IllegalStateException("stream was ended by the manager"));
        }
    }
}
