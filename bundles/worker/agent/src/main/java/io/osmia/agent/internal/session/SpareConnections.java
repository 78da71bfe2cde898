package io.osmia.agent.internal.session;

import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.ClientCalls;
import io.osmia.roles.Channels;
import io.osmia.roles.Credentials;
import io.osmia.roles.Remotes.Remote;
import io.osmia.roles.loops.RunningTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The connections to managers, which are kept beyond their sessions (rule 6.11.15). Otherwise all workers would need a TLS handshake
 * at the same moment after the loss of a leader, and again after each timeout that these handshakes cause. Thread-safe.
 */
public final class SpareConnections implements AutoCloseable {

    /** One of them may lead to the leader that is lost. */
    private static final int COUNT = 2;

    private static final Duration PROBE = Duration.ofSeconds(20);

    /** No manager has this method, so the refusal comes from its event loop, without the leader and before the calls that wait. */
    private static final MethodDescriptor<HealthCheckRequest, HealthCheckResponse> PING =
            HealthGrpc.getCheckMethod().toBuilder().setFullMethodName("osmia.Connection/Ping").build();

    public record Spare(Remote remote, ManagedChannel channel) {
        public boolean isConnected() {
            return channel.getState(false) == ConnectivityState.READY;
        }

        boolean isBroken() {
            ConnectivityState state = channel.getState(false);
            return state != ConnectivityState.READY && state != ConnectivityState.CONNECTING;
        }

        /** Each status but DEADLINE_EXCEEDED means that the connection has answered or ended. */
        void ping(Consumer<Status> ended) {
            ClientCalls.asyncUnaryCall(
                    channel.newCall(PING, CallOptions.DEFAULT.withDeadlineAfter(RunningTime.stretch(PROBE))),
                    HealthCheckRequest.getDefaultInstance(),
                    new ResponseObserver<HealthCheckRequest, HealthCheckResponse>(_ -> {}, ended));
        }
    }

    private enum State {
        UNTRIED,
        PROBED,
        ANSWERED
    }

    private final Channels channels;

    // all guarded by this
    private final Map<Spare, State> idle = new LinkedHashMap<>();
    /** The connection of the session, unless it is from before the last {@link #clear}. */
    private @Nullable Spare taken;
    /** The connections that were opened since the last session. If they are silent, still newer ones would not do better. */
    private final Set<ManagedChannel> recent = new HashSet<>();

    private boolean closed;

    public SpareConnections(Channels channels) {
        this.channels = channels;
    }

    /** Replaces the connections that are broken or do not lead to one of these managers. May wait for a name server. */
    public void renew(List<Remote> managers) {
        missing(managers).forEach(remote -> add(open(remote)));
    }

    private Spare open(Remote remote) {
        return new Spare(remote, channels.open(remote.address(), Credentials.MANAGER_NAME));
    }

    private synchronized List<Remote> missing(List<Remote> managers) {
        List<Remote> others = new ArrayList<>(managers);
        closeIf(spare -> !spare.isConnected() || !others.remove(spare.remote()));
        closeIf(_ -> idle.size() > COUNT);
        idle.replaceAll((_, state) -> state == State.ANSWERED ? State.UNTRIED : state);
        Collections.shuffle(others);
        return others.subList(0, Math.min(COUNT - idle.size(), others.size()));
    }

    private synchronized void add(Spare spare) {
        idle.put(spare, State.UNTRIED);
        closeIf(_ -> closed);
        spare.channel().getState(true);
    }

    /** A connection on which no session has failed since the last renewal. The caller gives it back. */
    public Optional<Spare> take() {
        return take(spare -> idle.get(spare) == State.UNTRIED && spare.isConnected());
    }

    /** An earlier connection to that manager if it has answered or is recent, or else a new one. The caller gives it back. */
    public Spare to(Remote manager) {
        Optional<Spare> earlier = take(spare -> spare.remote().address().equals(manager.address())
                && (idle.get(spare) == State.ANSWERED || recent.contains(spare.channel())));
        Spare spare = earlier.isPresent() ? new Spare(manager, earlier.get().channel()) : open(manager);
        synchronized (this) {
            taken = spare;
            recent.removeIf(ManagedChannel::isShutdown);
            if (earlier.isEmpty()) {
                recent.add(spare.channel());
            }
        }
        return spare;
    }

    /** A manager has accepted a session. */
    public synchronized void registered() {
        recent.clear();
    }

    private synchronized Optional<Spare> take(Predicate<Spare> wanted) {
        closeIf(Spare::isBroken);
        taken = idle.keySet().stream().filter(wanted).findFirst().orElse(null);
        idle.remove(taken);
        return Optional.ofNullable(taken);
    }

    private List<Spare> in(State state) {
        return idle.keySet().stream().filter(spare -> idle.get(spare) == state).toList();
    }

    /** Call it after the end of the session's calls. A handshake in progress goes on. */
    public synchronized void giveBack(Spare spare) {
        if (spare.equals(taken) && !spare.isBroken() && !closed) {
            probe(spare);
        } else {
            spare.channel().shutdownNow();
        }
    }

    /** After a timeout: this node's address may have changed, and each attempt on an old connection would take until its timeout. */
    public synchronized void doubtAllButOne() {
        in(State.ANSWERED).forEach(this::probe);
        in(State.UNTRIED).stream().skip(1).forEach(this::probe);
    }

    private void probe(Spare spare) {
        idle.put(spare, State.PROBED);
        spare.ping(end -> probed(spare, end));
    }

    private synchronized void probed(Spare spare, Status end) {
        idle.replace(spare, State.ANSWERED);
        if (end.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            recent.remove(spare.channel()); // a session may be using it, and would get it again
            closeIf(spare::equals);
        }
    }

    /** Later sessions get new connections. */
    synchronized void clear() {
        taken = null;
        closeIf(_ -> true);
    }

    private void closeIf(Predicate<Spare> unwanted) {
        for (Spare spare : List.copyOf(idle.keySet())) {
            if (unwanted.test(spare)) {
                idle.remove(spare);
                spare.channel().shutdownNow();
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        clear();
    }
}
