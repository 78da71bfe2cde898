package io.osmia.itests.bench;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.osmia.ca.internal.Certificates;
import io.osmia.ca.internal.Identity;
import io.osmia.ca.internal.OwnKeyManager;
import io.osmia.ca.internal.OwnTrustManager;
import io.osmia.ca.internal.client.TlsChannels;
import io.osmia.itests.harness.Pki;
import io.osmia.roles.Channels;
import io.osmia.roles.Credentials;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.AssignmentChange;
import io.osmia.wire.swarmkit.AssignmentsMessage;
import io.osmia.wire.swarmkit.AssignmentsRequest;
import io.osmia.wire.swarmkit.CAGrpc;
import io.osmia.wire.swarmkit.DispatcherGrpc;
import io.osmia.wire.swarmkit.EngineDescription;
import io.osmia.wire.swarmkit.GetRootCACertificateRequest;
import io.osmia.wire.swarmkit.HeartbeatRequest;
import io.osmia.wire.swarmkit.IssueNodeCertificateRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeCAGrpc;
import io.osmia.wire.swarmkit.NodeCertificateStatusRequest;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.SessionMessage;
import io.osmia.wire.swarmkit.SessionRequest;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateTaskStatusRequest;
import io.osmia.wire.swarmkit.UpdateTaskStatusResponse;
import java.security.KeyPair;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

/**
 * Agents that behave like real ones towards the manager: each has its own certificate, a connection with mutual TLS, a
 * session, assignments and heartbeats. They report each assigned task as running, and run nothing.
 */
final class SimulatedAgents implements AutoCloseable {

    /** Number of agents that join at the same time; they mostly wait for the manager. */
    private static final int AT_ONCE = 64;

    private static final long CALL_SECONDS = 30;

    private final String manager;
    private final String token;
    private final ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor();
    private final ScheduledExecutorService beats = Executors.newSingleThreadScheduledExecutor();
    private final Queue<ManagedChannel> channels = new ConcurrentLinkedQueue<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final Set<String> ours = ConcurrentHashMap.newKeySet();
    private final AtomicInteger names = new AtomicInteger();
    private volatile boolean closed;

    SimulatedAgents(String manager, String token) {
        this.manager = manager;
        this.token = token;
    }

    /** Joins this number of agents and waits until each has a session. */
    void join(int count) throws InterruptedException {
        byte[] root = root();
        OwnTrustManager trust = new OwnTrustManager(Certificates.parse(root));
        Channels anonymous = TlsChannels.anonymous(trust);
        CountDownLatch sessions = new CountDownLatch(count);
        AtomicInteger left = new AtomicInteger(count);
        try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().factory())) {
            for (int i = 0; i < AT_ONCE; i++) {
                threads.execute(() -> {
                    while (left.getAndDecrement() > 0) {
                        joinOne(root, trust, anonymous, sessions);
                    }
                });
            }
        }
        if (!sessions.await(120, TimeUnit.SECONDS)) {
            throw new IllegalStateException(sessions.getCount() + " agents have no session: " + failures);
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

    /** Joins one agent, with the same TLS as a real node. */
    private void joinOne(byte[] root, OwnTrustManager trust, Channels anonymous, CountDownLatch sessions) {
        try {
            KeyPair keys = Pki.p256();
            byte[] chain = certificate(keys, anonymous);
            Identity identity =
                    new Identity(root, Certificates.parse(root), Certificates.parse(chain), keys.getPrivate());
            ManagedChannel channel =
                    TlsChannels.mutual(new OwnKeyManager(identity), trust).open(manager, Credentials.MANAGER_NAME);
            channels.add(channel);
            open(channel, sessions);
        } catch (StatusRuntimeException e) {
            failures.add(e);
        }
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

    private void open(ManagedChannel channel, CountDownLatch sessions) {
        int number = names.incrementAndGet();
        SessionRequest request = SessionRequest.newBuilder()
                .setDescription(NodeDescription.newBuilder()
                        .setHostname("simulated-" + number)
                        .setResources(Resources.newBuilder().setNanoCpus(32_000_000_000L).setMemoryBytes(128L << 30))
                        .setEngine(EngineDescription.newBuilder().putLabels("zone", "zone-" + number % 4)))
                .build();
        DispatcherGrpc.newStub(channel).session(request, new Observer<SessionMessage>() {
            private boolean first = true;

            @Override
            public void onNext(SessionMessage message) {
                if (first) {
                    first = false;
                    sessions.countDown();
                    AssignmentsRequest wanted =
                            AssignmentsRequest.newBuilder().setSessionId(message.getSessionId()).build();
                    DispatcherGrpc.newStub(channel).assignments(wanted, new Observer<AssignmentsMessage>() {
                        @Override
                        public void onNext(AssignmentsMessage assignments) {
                            report(channel, message.getSessionId(), assignments);
                        }
                    });
                    calls.execute(() -> beat(channel, message.getSessionId()));
                }
            }
        });
    }

    private void report(ManagedChannel channel, String session, AssignmentsMessage assignments) {
        UpdateTaskStatusRequest.Builder request = UpdateTaskStatusRequest.newBuilder().setSessionId(session);
        for (AssignmentChange change : assignments.getChangesList()) {
            Task task = change.getAssignment().getTask();
            int wanted = Math.min(task.getDesiredStateValue(), TaskState.SHUTDOWN_VALUE);
            if (change.getAction() == AssignmentChange.AssignmentAction.UPDATE
                    && task.getStatus().getStateValue() < wanted) {
                request.addUpdatesBuilder().setTaskId(task.getId()).getStatusBuilder()
                        .setStateValue(wanted)
                        .setTimestamp(Times.of(Instant.now()));
            }
        }
        if (request.getUpdatesCount() > 0) {
            DispatcherGrpc.newStub(channel).updateTaskStatus(request.build(), new Observer<UpdateTaskStatusResponse>() {
                @Override
                public void onCompleted() {}
            });
        }
    }

    /** Sends the next heartbeat after the time from the response (rule 6.5.1). */
    private void beat(ManagedChannel channel, String session) {
        try {
            com.google.protobuf.Duration period = DispatcherGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                    .heartbeat(HeartbeatRequest.newBuilder().setSessionId(session).build())
                    .getPeriod();
            long nanos = TimeUnit.SECONDS.toNanos(period.getSeconds()) + period.getNanos();
            beats.schedule(() -> calls.execute(() -> beat(channel, session)), nanos, TimeUnit.NANOSECONDS);
        } catch (StatusRuntimeException | RejectedExecutionException e) {
            failed(e);
        }
    }

    private void failed(Throwable e) {
        if (!closed) {
            failures.add(e);
        }
    }

    /** Opens a call of each agent, whose answers are ignored. */
    <Q, A> List<StreamObserver<Q>> call(BiFunction<ManagedChannel, StreamObserver<A>, StreamObserver<Q>> method) {
        return channels.stream().map(channel -> method.apply(channel, new Observer<>())).toList();
    }

    /** How many of these nodes are simulated agents and READY. */
    long ready(List<Node> nodes) {
        return nodes.stream()
                .filter(node -> ours.contains(node.getId()))
                .filter(node -> node.getStatus().getState() == NodeStatus.State.READY)
                .count();
    }

    /** Fails if an agent has lost its session. */
    void requireAlive() {
        if (!failures.isEmpty()) {
            throw new IllegalStateException(
                    failures.size() + " failures, the first: " + Status.fromThrowable(failures.peek()));
        }
    }

    @Override
    public void close() {
        closed = true;
        beats.shutdownNow();
        channels.forEach(ManagedChannel::shutdownNow);
        calls.shutdownNow();
    }

    /** Ignores messages; fails if the stream ends early. */
    private class Observer<T> implements StreamObserver<T> {

        @Override
        public void onNext(T message) {}

        @Override
        public void onError(Throwable e) {
            failed(e);
        }

        @Override
        public void onCompleted() {
            failed(new IllegalStateException("stream was ended by the manager"));
        }
    }
}
