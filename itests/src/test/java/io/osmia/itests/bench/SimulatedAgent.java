package io.osmia.itests.bench;

import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.agent.internal.session.AttemptWatch;
import io.osmia.agent.internal.session.CallTimeout;
import io.osmia.agent.internal.session.SpareConnections;
import io.osmia.agent.internal.session.SpareConnections.Spare;
import io.osmia.roles.Channels;
import io.osmia.roles.Remotes.Remote;
import io.osmia.transport.Backoff;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.AssignmentChange;
import io.osmia.wire.swarmkit.AssignmentsMessage;
import io.osmia.wire.swarmkit.AssignmentsRequest;
import io.osmia.wire.swarmkit.DispatcherGrpc;
import io.osmia.wire.swarmkit.HeartbeatRequest;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.SessionMessage;
import io.osmia.wire.swarmkit.SessionRequest;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateTaskStatusRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * An agent that behaves like a real one towards the managers: a connection with mutual TLS, a session, assignments and
 * heartbeats, and a spare or new connection after a failure. It reports each assigned task as running, and runs nothing.
 */
final class SimulatedAgent implements AutoCloseable {

    private static final Random RANDOM = new Random();
    /** The delays of a real agent. */
    private static final Backoff BACKOFF =
            new Backoff(Duration.ofMillis(-100), Duration.ofMillis(200), Duration.ofSeconds(8), RANDOM);

    private static final Duration LONG_INITIATION = Duration.ofSeconds(20);

    /** Real agents have their own processors. With more new connections, the simulated ones would delay each other beyond their timeouts. */
    private static final long BETWEEN_CONNECTIONS = Duration.ofMillis(5).toNanos();
    private static final AtomicLong LAST_CONNECTION = new AtomicLong(System.nanoTime());

    private final SpareConnections spares;
    private final CallTimeout timeout = new CallTimeout();
    private final NodeDescription description;
    private final Consumer<Throwable> lost;
    private final Predicate<Task> reported;
    private final CompletableFuture<Void> registered = new CompletableFuture<>();

    // guarded by this
    private List<String> managers;
    private Session session;
    private String sessionId = "";
    private long acceptedAt;
    private int failures;
    private boolean closed;

    /**
     * @param lost is told of the failure of each session
     * @param reported decides whether a task reaches its desired state
     */
    SimulatedAgent(Channels channels, String manager, NodeDescription description, Consumer<Throwable> lost,
            Predicate<Task> reported) {
        this.reported = reported;
        this.spares = new SpareConnections(channels);
        this.managers = List.of(manager);
        this.description = description;
        this.lost = lost;
        this.session = new Session(spares.to(new Remote("", manager)));
    }

    /** Opens the first session; the result completes with the first message of a manager. */
    synchronized CompletableFuture<Void> start() {
        session.open(sessionId);
        return registered;
    }

    synchronized ManagedChannel channel() {
        return session.connection.channel();
    }

    synchronized void renewSpares() {
        spares.renew(managers.stream().filter(address -> !address.equals(session.connection.remote().address()))
                .map(address -> new Remote("", address)).toList());
    }

    /** Whether it has a session that a manager has accepted after this reading of {@link System#nanoTime}. */
    synchronized boolean hasSessionSince(long time) {
        return failures == 0 && acceptedAt - time > 0;
    }

    private synchronized void accepted() {
        acceptedAt = System.nanoTime();
        failures = 0;
        spares.registered();
        registered.complete(null);
    }

    private synchronized void heard(SessionMessage message) {
        sessionId = message.getSessionId();
        if (message.getManagersCount() > 0) {
            managers = message.getManagersList().stream().map(manager -> manager.getPeer().getAddr()).toList();
        }
    }

    private synchronized void failed(Session failed, Throwable cause) {
        if (!closed && failed.streams.cancel(null)) {
            Context.ROOT.run(() -> spares.giveBack(failed.connection));
            if (isLate(cause)) {
                Context.ROOT.run(spares::doubtAllButOne);
            }
            lost.accept(cause);
            later(BACKOFF.after(++failures), this::reconnect);
        }
    }

    private static boolean isLate(Throwable cause) {
        return Status.fromThrowable(cause).getCode() == Status.Code.DEADLINE_EXCEEDED;
    }

    private synchronized void reconnect() {
        Spare next =
                spares.take().orElseGet(() -> spares.to(new Remote("", managers.get(RANDOM.nextInt(managers.size())))));
        if (next.isConnected()) {
            open(next, failures > 1 ? LONG_INITIATION : timeout.ofOtherCalls());
        } else {
            long now = System.nanoTime();
            long turn = LAST_CONNECTION.updateAndGet(last -> Math.max(last + BETWEEN_CONNECTIONS, now));
            later(Duration.ofNanos(turn - now), () -> open(next, timeout.ofOtherCalls()));
        }
    }

    private synchronized void open(Spare next, Duration initiation) {
        if (closed) {
            spares.giveBack(next);
        } else {
            Session opened = new Session(next);
            session = opened;
            opened.open(sessionId);
            later(initiation, () -> {
                if (opened.id.isEmpty()) {
                    failed(opened, new TimeoutException("no session message"));
                }
            });
        }
    }

    private static void later(Duration delay, Runnable action) {
        CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, Runnable::run).execute(action);
    }

    @Override
    public synchronized void close() {
        closed = true;
        spares.close();
        spares.giveBack(session.connection);
    }

    private final class Session {

        private final Spare connection;
        private final Context.CancellableContext streams = Context.ROOT.withCancellation();
        private final DispatcherGrpc.DispatcherStub dispatcher;
        private volatile String id = "";
        private final AtomicLong messages = new AtomicLong();

        Session(Spare connection) {
            this.connection = connection;
            dispatcher = DispatcherGrpc.newStub(connection.channel()).withExecutor(MoreExecutors.directExecutor());
        }

        /** The calls that the answers begin inherit the context. */
        void open(String formerId) {
            SessionRequest request =
                    SessionRequest.newBuilder().setSessionId(formerId).setDescription(description).build();
            AttemptWatch watch = new AttemptWatch(connection);
            streams.addListener(_ -> watch.close(), Runnable::run);
            streams.run(() -> dispatcher.session(request, answers(message -> {
                watch.close();
                heard(message);
                if (id.isEmpty()) {
                    accepted();
                    id = message.getSessionId();
                    dispatcher.assignments(
                            AssignmentsRequest.newBuilder().setSessionId(id).build(), answers(this::report));
                    beat();
                }
            })));
        }

        private void report(AssignmentsMessage assignments) {
            UpdateTaskStatusRequest.Builder request = UpdateTaskStatusRequest.newBuilder().setSessionId(id);
            for (AssignmentChange change : assignments.getChangesList()) {
                Task task = change.getAssignment().getTask();
                int wanted = Math.min(task.getDesiredStateValue(), TaskState.SHUTDOWN_VALUE);
                if (change.getAction() == AssignmentChange.AssignmentAction.UPDATE
                        && task.getStatus().getStateValue() < wanted && reported.test(task)) {
                    request.addUpdatesBuilder().setTaskId(task.getId()).getStatusBuilder()
                            .setStateValue(wanted)
                            .setTimestamp(Times.of(Instant.now()));
                }
            }
            if (request.getUpdatesCount() > 0) {
                send(request.build());
            }
        }

        private void send(UpdateTaskStatusRequest request) {
            dispatcher.withDeadlineAfter(timeout.ofOtherCalls())
                    .updateTaskStatus(request, answers(_ -> {}, repeatIfSlow(() -> send(request))));
        }

        /** The answer has the time until the next heartbeat (rule 6.5.1). */
        private void beat() {
            long begun = System.nanoTime();
            dispatcher.withDeadlineAfter(timeout.ofHeartbeat()).heartbeat(
                    HeartbeatRequest.newBuilder().setSessionId(id).build(),
                    answers(answer -> {
                        Duration period = Times.of(answer.getPeriod());
                        timeout.answered(Duration.ofNanos(System.nanoTime() - begun), period);
                        later(period, streams.wrap(this::beat));
                    }, repeatIfSlow(this::beat)));
        }

        /** Rule 6.11.5. */
        private Consumer<Throwable> repeatIfSlow(Runnable call) {
            long before = messages.get();
            return cause -> {
                if (isLate(cause)) {
                    timeout.expired();
                }
                if (isLate(cause) && messages.get() > before) {
                    call.run();
                } else {
                    failed(this, cause);
                }
            };
        }

        private <T> StreamObserver<T> answers(Consumer<T> next) {
            return answers(next, cause -> failed(this, cause));
        }

        private <T> StreamObserver<T> answers(Consumer<T> next, Consumer<Throwable> failure) {
            return new StreamObserver<>() {
                @Override
                public void onNext(T message) {
                    messages.incrementAndGet();
                    next.accept(message);
                }

                @Override
                public void onError(Throwable cause) {
                    failure.accept(cause);
                }

                @Override
                public void onCompleted() {}
            };
        }
    }
}
