package io.osmia.dispatcher.rendezvous;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.dispatcher.internal.CallerCheck;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.transport.Caller;
import io.osmia.transport.NodeCall;
import io.osmia.transport.NodeCallRegistry;
import io.osmia.wire.osmia.WaitingExec;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Announces the call of a client on a stream that the node keeps open, and connects it with the call that the node then opens. */
public final class Rendezvous<I, O> {

    /** How long a node may take to answer. */
    private static final Duration BOUND = Duration.ofSeconds(10);

    /** Interval of the check for a node that is down: a machine that loses power closes no connection. */
    private static final Duration CHECK = Duration.ofSeconds(2);

    /** How long a connection may take to recover after its node has made a new one. TCP needs as long as the outage took. */
    private static final Duration RECOVERY = Duration.ofSeconds(15);

    /** @param start the first message for the node */
    public record Destination<I>(String nodeId, I start) {}

    /** Chooses the node by the first message of a client. */
    public interface Router<I> {
        Destination<I> route(I first) throws StatusException;
    }

    private final Protocol<I, O> protocol;
    private final Supplier<View> state;
    private final Supplier<String> ids;
    private final NodeCallRegistry<NodeCall<Void, WaitingExec>> nodes = new NodeCallRegistry<>();
    private final Map<String, Bridge<I, O>> bridges = new ConcurrentHashMap<>();

    /** @param ids for calls */
    public Rendezvous(Protocol<I, O> protocol, Supplier<View> state, Supplier<String> ids) {
        this.protocol = protocol;
        this.state = state;
        this.ids = ids;
    }

    /** Serves the standing call of a node, and announces the calls that have waited for it. */
    public void register(StreamObserver<WaitingExec> observer) {
        if (!CallerCheck.known(observer)) {
            return;
        }
        String nodeId = nodes.add(new Attendance(observer)).nodeId();
        bridges.forEach((id, bridge) -> {
            if (bridge.nodeId().equals(nodeId) && !bridge.isAnswered()) {
                announce(nodeId, id);
            }
        });
    }

    public boolean isConnected(String nodeId) {
        return nodes.of(nodeId).isPresent();
    }

    private void announce(String nodeId, String callId) {
        nodes.of(nodeId).ifPresent(node -> node.send(WaitingExec.newBuilder().setCallId(callId).build()));
    }

    /** Serves the call of a client. */
    public StreamObserver<I> call(StreamObserver<O> observer, Router<I> router) {
        ServerCallStreamObserver<O> client = (ServerCallStreamObserver<O>) observer;
        client.disableAutoRequest();
        BridgeObserver<I, Bridge<I, O>> side = new BridgeObserver<>(first -> {
            try {
                return open(client, router.route(first));
            } catch (StatusException refusal) {
                client.onError(refusal);
                return null;
            }
        }, Bridge::fromClient, Bridge::inputEnds, bridge -> bridge.end(Status.CANCELLED));
        client.setOnReadyHandler(() -> side.tell(Bridge::clientReady));
        client.setOnCancelHandler(side::gone);
        client.request(1);
        return side;
    }

    private Bridge<I, O> open(ServerCallStreamObserver<O> client, Destination<I> to) {
        String id = ids.get();
        Bridge<I, O> bridge = new Bridge<>(protocol, client, to.start(), to.nodeId(), () -> bridges.remove(id));
        bridges.put(id, bridge);
        announce(to.nodeId(), id);
        checkLater(id, CHECK);
        return bridge;
    }

    /** @param age of the call at the time of the check */
    private void checkLater(String id, Duration age) {
        CompletableFuture.delayedExecutor(CHECK.toMillis(), TimeUnit.MILLISECONDS).execute(() -> {
            @Nullable Bridge<I, O> bridge = bridges.get(id);
            if (bridge == null) {
                return;
            }
            @Nullable Node node = state.get().get(Table.NODES, bridge.nodeId());
            if (node != null && node.getStatus().getState() == NodeStatus.State.DOWN) {
                bridge.end(protocol.lost(bridge.nodeId()));
            } else if (!bridge.isAnswered() && age.compareTo(BOUND) >= 0) {
                bridge.end(protocol.silent(bridge.nodeId()));
            } else {
                checkLater(id, age.plus(CHECK));
            }
        });
    }

    /** Serves the call that a node opens for a waiting client. */
    public StreamObserver<O> answer(StreamObserver<I> observer) {
        ServerCallStreamObserver<I> node = (ServerCallStreamObserver<I>) observer;
        node.disableAutoRequest();
        String caller = Caller.current().nodeId();
        BridgeObserver<O, Bridge<I, O>> side = new BridgeObserver<>(first -> {
            @Nullable Bridge<I, O> bridge = bridges.get(protocol.callId(first));
            if (bridge != null && bridge.nodeId().equals(caller) && bridge.answered(node)) {
                return bridge;
            }
            node.onError(Status.NOT_FOUND.withDescription("nobody waits for this call").asException());
            return null;
        }, Bridge::fromNode, Bridge::nodeLost, Bridge::nodeLost);
        node.setOnReadyHandler(() -> side.tell(Bridge::nodeReady));
        node.setOnCancelHandler(side::gone);
        node.request(1);
        return side;
    }

    /** Ends all calls and the nodes' streams, when the leadership ends. The nodes then connect to the next leader. */
    public void close(Status why) {
        List.copyOf(bridges.values()).forEach(bridge -> bridge.end(why));
        nodes.close(why);
    }

    /** A node cancels this call before it makes the next. If that never arrives, its connection is dead, with all calls on it. */
    private final class Attendance extends NodeCall<Void, WaitingExec> {
        private volatile List<Bridge<I, O>> onFormerConnection = List.of();

        Attendance(StreamObserver<WaitingExec> orders) {
            super(orders);
        }

        @Override
        protected void displaced() {
            onFormerConnection = bridges.values().stream()
                    .filter(bridge -> bridge.nodeId().equals(nodeId()) && bridge.isAnswered()).toList();
            if (onFormerConnection.isEmpty()) {
                super.displaced();
            } else {
                CompletableFuture.delayedExecutor(RECOVERY.toMillis(), TimeUnit.MILLISECONDS).execute(super::displaced);
            }
        }

        @Override
        protected void ended(Status why) {
            if (why.getCode() == Status.Code.ABORTED) {
                onFormerConnection.forEach(Bridge::nodeLost);
            }
        }
    }
}
