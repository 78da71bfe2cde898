package io.osmia.plugins.internal.leader;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.PluginOrder;
import io.osmia.wire.osmia.PluginReport;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Forwards a client's order to a node. The next message is only requested when the node's stream has room, so nothing
 * piles up between a fast client and a slow node.
 */
final class ForwardedOrder implements StreamObserver<PluginOrder>, ConnectedNode.Waiting {

    private final ServerCallStreamObserver<PluginReport> client;
    private final ConnectedNodes nodes;
    private final AtomicBoolean answered = new AtomicBoolean();
    private final AtomicBoolean waits = new AtomicBoolean();
    private volatile @Nullable ConnectedNode node;
    private volatile long id;

    ForwardedOrder(ServerCallStreamObserver<PluginReport> client, ConnectedNodes nodes) {
        this.client = client;
        this.nodes = nodes;
    }

    @Override
    public void onNext(PluginOrder part) {
        if (Caller.isViewer() && !part.hasList()) {
            failed(Status.PERMISSION_DENIED.withDescription("a viewer may only list the plugins of a node"));
            drop();
            return;
        }
        if (part.hasTrial()) {
            failed(Status.INVALID_ARGUMENT.withDescription("only the leader tries settings; call SetPluginSettings"));
            drop();
            return;
        }
        ConnectedNode to = node;
        if (to == null) {
            to = begin(part.getNodeId());
        }
        if (to != null && !answered.get()) {
            to.send(part.toBuilder().clearNodeId().setId(id).setLast(false).build());
            waits.set(true);
            if (to.isReady()) {
                ready();
            }
        }
    }

    private @Nullable ConnectedNode begin(String nodeId) {
        try {
            ConnectedNode found = nodes.find(nodeId);
            id = found.begin(this);
            node = found;
            return found;
        } catch (StatusException e) {
            failed(e.getStatus());
            return null;
        }
    }

    @Override
    public void ready() {
        if (waits.compareAndSet(true, false)) {
            client.request(1);
        }
    }

    @Override
    public void onCompleted() {
        ConnectedNode to = node;
        if (answered.get()) {
            return;
        }
        if (to != null) {
            to.send(PluginOrder.newBuilder().setId(id).setLast(true).build());
        } else {
            failed(Status.INVALID_ARGUMENT.withDescription("an order without a message"));
        }
    }

    @Override
    public void onError(Throwable gone) {
        drop();
    }

    /** Cancels the order, because the client has gone. */
    void drop() {
        answered.set(true);
        ConnectedNode to = node;
        if (to != null) {
            to.drop(id);
        }
    }

    @Override
    public void answered(PluginReport report) {
        if (answered.compareAndSet(false, true) && !client.isCancelled()) {
            client.onNext(report.toBuilder().clearId().build());
            client.onCompleted();
        }
    }

    @Override
    public void failed(Status why) {
        if (answered.compareAndSet(false, true) && !client.isCancelled()) {
            client.onError(why.asException());
        }
    }
}
