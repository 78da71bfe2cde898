package io.osmia.plugins.internal.leader;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.osmia.transport.NodeCall;
import io.osmia.transport.TransferProgress;
import io.osmia.wire.osmia.ListPluginsResponse;
import io.osmia.wire.osmia.PluginOrder;
import io.osmia.wire.osmia.PluginReport;
import io.osmia.wire.osmia.PluginRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The leader's end of a node's order stream, with the orders that the node has not answered. */
final class ConnectedNode extends NodeCall<PluginReport, PluginOrder> {

    /** Receives the answer to an order. */
    interface Waiting {

        void answered(PluginReport report);

        /** Called when the stream accepts messages again after it was full. */
        void ready();

        /** Called when the order cannot be answered any more. */
        void failed(Status why);
    }

    private final TransferProgress transfers;
    private final AtomicReference<@Nullable ListPluginsResponse> unstored = new AtomicReference<>();

    // guarded by this
    private final Map<Long, Waiting> waiting = new HashMap<>();
    private long last;
    private @Nullable PluginRules rules;
    /** Why the stream has ended; null while it is open. */
    private @Nullable Status gone;

    ConnectedNode(StreamObserver<PluginOrder> orders, TransferProgress transfers) {
        super(orders);
        this.transfers = transfers;
    }

    /** Records how much of a jar is on its way to the node. */
    void sentJar(String digest, long bytes, long total) {
        transfers.set(TransferProgress.Key.ofPlugin(nodeId(), digest), bytes, total);
    }

    /** Sends the cluster's plugin rules, unless the node already has them. */
    synchronized void rules(PluginRules now) {
        if (!now.equals(rules)) {
            rules = now;
            send(PluginOrder.newBuilder().setRules(now).build());
        }
    }

    /**
     * Registers a new order and returns its id.
     *
     * @throws StatusException when the node takes no further orders
     */
    synchronized long begin(Waiting order) throws StatusException {
        if (gone != null) {
            throw gone.asException();
        }
        waiting.put(++last, order);
        return last;
    }

    /** Cancels an order that has not been answered. */
    synchronized void drop(long order) {
        if (waiting.remove(order) != null) {
            send(PluginOrder.newBuilder().setId(order).setDropped(true).build());
        }
    }

    /** Passes on the node's own plugins if it has reported them anew. After an exception, the next call does so again. */
    void storeOwnPlugins(Consumer<ListPluginsResponse> store) {
        if (unstored.get() instanceof ListPluginsResponse own) {
            store.accept(own);
            unstored.compareAndSet(own, null);
        }
    }

    @Override
    public void onNext(PluginReport report) {
        if (report.hasOwn()) {
            unstored.set(report.getOwn());
            return;
        }
        Waiting order;
        synchronized (this) {
            order = waiting.remove(report.getId());
        }
        if (order != null) {
            order.answered(report);
        }
    }

    @Override
    protected void ready() {
        List<Waiting> all;
        synchronized (this) {
            all = List.copyOf(waiting.values());
        }
        all.forEach(Waiting::ready);
    }

    static Status away(String id) {
        return Status.FAILED_PRECONDITION.withDescription(
                "node " + id + " is unreachable: it has no connection to the leader, or does not run Osmia");
    }

    @Override
    protected void ended(Status why) {
        boolean left = why.getCode() == Status.Code.CANCELLED;
        List<Waiting> all;
        synchronized (this) {
            gone = left ? away(nodeId()) : why;
            all = List.copyOf(waiting.values());
            waiting.clear();
        }
        Status disconnected =
                Status.ABORTED.withDescription("node " + nodeId() + " disconnected before it reported the result;"
                        + " 'osmia plugin ls --node " + nodeId() + "' shows it when it is back");
        all.forEach(order -> order.failed(left ? disconnected : why));
    }
}
