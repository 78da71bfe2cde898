package io.osmia.plugins.internal.leader;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.osmia.wire.osmia.PluginOrder;
import io.osmia.wire.osmia.PluginReport;
import io.osmia.wire.osmia.PluginRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The leader's end of a node's order stream, with the orders that the node has not answered. */
final class ConnectedNode {

    /** Receives the answer to an order. */
    interface Waiting {

        void answered(PluginReport report);

        /** Called when the stream accepts messages again after it was full. */
        void ready();

        /** Called when the order cannot be answered any more. */
        void failed(Status why);
    }

    private final String id;
    private final ServerCallStreamObserver<PluginOrder> call;
    // guarded by this
    private final Map<Long, Waiting> waiting = new HashMap<>();
    private long last;
    private @Nullable PluginRules rules;
    /** Why the stream has ended; null while it is open. */
    private @Nullable Status gone;

    ConnectedNode(String id, ServerCallStreamObserver<PluginOrder> call) {
        this.id = id;
        this.call = call;
        call.setOnReadyHandler(this::ready);
    }

    String id() {
        return id;
    }

    void whenGone(Runnable action) {
        call.setOnCancelHandler(action);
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

    synchronized void send(PluginOrder part) {
        if (gone == null && !call.isCancelled()) {
            call.onNext(part);
        }
    }

    /** Whether the stream can send another message without buffering it. */
    boolean isReady() {
        return call.isReady();
    }

    /** Cancels an order that has not been answered. */
    synchronized void drop(long order) {
        if (waiting.remove(order) != null) {
            send(PluginOrder.newBuilder().setId(order).setDropped(true).build());
        }
    }

    void reported(PluginReport report) {
        Waiting order;
        synchronized (this) {
            order = waiting.remove(report.getId());
        }
        if (order != null) {
            order.answered(report);
        }
    }

    private void ready() {
        List<Waiting> all;
        synchronized (this) {
            all = List.copyOf(waiting.values());
        }
        all.forEach(Waiting::ready);
    }

    static Status away(String id) {
        return Status.FAILED_PRECONDITION.withDescription(
                "node " + id + " is away: it has no connection to the leader, or runs something else than Osmia");
    }

    void gone() {
        end(away(id));
        fail(Status.ABORTED.withDescription("node " + id + " disconnected before it reported the result;"
                + " 'osmia plugin ls --node " + id + "' shows it when it is back"));
    }

    private void fail(Status why) {
        List<Waiting> all;
        synchronized (this) {
            all = List.copyOf(waiting.values());
            waiting.clear();
        }
        all.forEach(order -> order.failed(why));
    }

    /** Ends the call. */
    void close(Status why) {
        if (end(why) && !call.isCancelled()) {
            call.onError(why.asException());
        }
        fail(why);
    }

    /** Marks the stream as ended, and returns whether it was open. */
    private synchronized boolean end(Status why) {
        boolean first = gone == null;
        if (first) {
            gone = why;
        }
        return first;
    }
}
