package io.osmia.simulation;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.dispatcher.internal.Dispatching;
import io.osmia.transport.Caller;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.AssignmentsMessage;
import io.osmia.wire.swarmkit.HeartbeatResponse;
import io.osmia.wire.swarmkit.SessionMessage;
import io.osmia.wire.swarmkit.SessionRequest;
import io.osmia.wire.swarmkit.UpdateTaskStatusRequest.TaskStatusUpdate;
import io.osmia.wire.swarmkit.UpdateVolumeStatusRequest.VolumeStatusUpdate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The connection of a simulated agent to the dispatcher: session, heartbeats, lost messages and retries (section 6 of the rules). */
final class AgentSession {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final SimulatedCluster cluster;
    private final Machine machine;

    /** Number of the current connection; messages of earlier connections are ignored. */
    private long connection;

    /** Streams of this connection. */
    private final List<MessageStream<?>> lines = new ArrayList<>();

    private String session = "";
    /** The version of the last assignments; empty without a session. */
    private String applied = "";
    private boolean reporting;
    private int failures;

    AgentSession(SimulatedCluster cluster, Machine machine) {
        this.cluster = cluster;
        this.machine = machine;
    }

    boolean isOpen() {
        return !applied.isEmpty();
    }

    /** Whether statuses can be sent now. Only one report is under way at a time. */
    boolean canReport() {
        return !reporting && machine.running() && isOpen();
    }

    void close() {
        disconnect();
        session = "";
        applied = "";
        reporting = false;
    }

    void reconnect() {
        lost(connection);
    }

    void report(List<TaskStatusUpdate> updates, Runnable accepted) {
        long mine = connection;
        reporting = true;
        boolean[] answered = new boolean[1];
        call(mine, dispatching -> dispatching.taskStatus(caller(), session, updates, answer(mine, _ -> {
            answered[0] = true;
            reporting = false;
            accepted.run();
        })));
        expect(mine, () -> answered[0]);
    }

    void reportUnpublished(String volume) {
        long mine = connection;
        List<VolumeStatusUpdate> left =
                List.of(VolumeStatusUpdate.newBuilder().setId(volume).setUnpublished(true).build());
        call(mine, dispatching -> dispatching.volumeStatus(caller(), session, left, answer(mine, _ -> {})));
    }

    private Caller caller() {
        return new Caller(machine.id(), "swarm-worker", SimulatedCluster.ID, "192.0.2.7:5000", false);
    }

    void connect() {
        long mine = ++connection;
        cluster.history().add("  %s connects", machine.id());
        SessionRequest request = SessionRequest.newBuilder()
                .setSessionId(session)
                .setDescription(machine.description())
                .build();
        MessageStream<SessionMessage> line = line(mine, this::heard);
        lines.add(line);
        call(mine, dispatching -> dispatching.session(caller(), request, line, cluster.now()));
        expect(mine, () -> !session.isEmpty() && !applied.isEmpty());
    }

    /** Reconnects if the condition is still false after a timeout. */
    private void expect(long mine, BooleanSupplier so) {
        cluster.after(TIMEOUT, () -> {
            if (mine == connection && machine.running() && !so.getAsBoolean()) {
                lost(mine);
            }
        });
    }

    private <T> MessageStream<T> line(long mine, BiConsumer<Long, T> hearer) {
        return new MessageStream<>(
                cluster,
                () -> mine == connection && machine.isReachable(),
                message -> hearer.accept(mine, message),
                status -> {
                    if (isOver(status)) {
                        session = "";
                    }
                    lost(mine);
                });
    }

    /** Whether the status means that the manager no longer knows the session. */
    private static boolean isOver(Status status) {
        return status.getCode() == Status.Code.NOT_FOUND || status.getCode() == Status.Code.INVALID_ARGUMENT;
    }

    private void lost(long mine) {
        if (mine != connection || !machine.running()) {
            return;
        }
        disconnect();
        applied = "";
        reporting = false;
        failures++;
        cluster.after(cluster.chance().millis(0, Math.min(8_000, 100 << Math.min(failures, 7))), () -> {
            if (machine.running() && applied.isEmpty()) {
                connect();
            }
        });
    }

    /** Ends the connection. The manager notices that if the network works. */
    private void disconnect() {
        connection++;
        List<MessageStream<?>> closed = List.copyOf(lines);
        lines.clear();
        Leader leader = cluster.leader();
        if (!machine.isCutOff() && leader != null) {
            cluster.after(cluster.latency(), () -> leader
                    .tell(dispatching -> closed.forEach(line -> dispatching.cancelled(line, cluster.now()))));
        }
    }

    /** Sends a call to the dispatcher. If the call is lost, the connection breaks. */
    private void call(long mine, Consumer<Dispatching> message) {
        if (machine.isCutOff() || cluster.messageIsLost()) {
            cluster.after(TIMEOUT, () -> lost(mine));
            return;
        }
        cluster.after(cluster.latency(), () -> {
            Leader leader = cluster.leader();
            if (leader == null) {
                lost(mine);
            } else {
                leader.tell(message);
            }
        });
    }

    private void heard(long mine, SessionMessage message) {
        if (!applied.isEmpty() || message.getSessionId().isEmpty()) {
            return;
        }
        session = message.getSessionId();
        applied = "?";
        machine.agent().sessionBegins();
        beat(mine, Duration.ZERO);
        MessageStream<AssignmentsMessage> line = line(mine, this::assigned);
        lines.add(line);
        call(mine, dispatching -> dispatching.assignments(caller(), session, line));
    }

    private void beat(long mine, Duration after) {
        cluster.after(after, () -> {
            if (mine != connection || !machine.running()) {
                return;
            }
            boolean[] answered = new boolean[1];
            call(mine, dispatching -> dispatching.heartbeat(
                    caller(), session, answer(mine, (HeartbeatResponse response) -> {
                        answered[0] = true;
                        failures = 0;
                        beat(mine, Times.of(response.getPeriod()));
                    }), cluster.now()));
            expect(mine, () -> answered[0]);
        });
    }

    private <T> StreamObserver<T> answer(long mine, Consumer<T> hearer) {
        MessageStream<T> back = line(mine, (any, message) -> hearer.accept(message));
        return new StreamObserver<>() {
            @Override
            public void onNext(T value) {
                back.send(value);
            }

            @Override
            public void onError(Throwable cause) {
                back.end(Status.fromThrowable(cause));
            }

            @Override
            public void onCompleted() {
                // The call has a single response.
            }
        };
    }

    private void assigned(long mine, AssignmentsMessage message) {
        boolean complete = message.getType() == AssignmentsMessage.Type.COMPLETE;
        if (complete || message.getAppliesTo().equals(applied)) {
            applied = message.getResultsIn();
            machine.agent().assigned(message.getChangesList(), complete);
        } else {
            lost(mine);
        }
    }

    @Override
    public String toString() {
        return (isOpen() ? "session " + session : "no session") + (reporting ? ", reports" : "");
    }
}
