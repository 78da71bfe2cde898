package io.osmia.simulation;

import io.grpc.Status;
import io.osmia.dispatcher.internal.Sink;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** One direction of a stream. Messages are delayed, and arrive in order or not at all. */
final class MessageStream<T> implements Sink<T> {

    private final SimulatedCluster cluster;
    private final BooleanSupplier open;
    private final Consumer<T> hearer;
    private final Consumer<Status> ended;
    private Instant last = Instant.MIN;
    private boolean over;

    /** @param open whether the other end still listens, and can be reached */
    MessageStream(SimulatedCluster cluster, BooleanSupplier open, Consumer<T> hearer, Consumer<Status> ended) {
        this.cluster = cluster;
        this.open = open;
        this.hearer = hearer;
        this.ended = ended;
    }

    @Override
    public boolean ready() {
        return true;
    }

    @Override
    public void send(T message) {
        deliver(() -> hearer.accept(message));
    }

    private void deliver(Runnable arrival) {
        if (over) {
            return;
        }
        Instant arrives = cluster.now().plus(cluster.latency());
        last = arrives.isAfter(last) ? arrives : last;
        if (cluster.messageIsLost()) {
            breaks();
            return;
        }
        cluster.at(last, () -> {
            if (open.getAsBoolean()) {
                arrival.run();
            } else {
                breaks();
            }
        });
    }

    /**
     * Breaks the connection: this message and all later ones are lost, and the other end notices that after a delay.
     */
    private void breaks() {
        if (!over) {
            over = true;
            cluster.after(cluster.chance().millis(0, 5_000), () -> ended.accept(Status.UNAVAILABLE));
        }
    }

    /** The sender notices with a delay that the receiver is gone. */
    @Override
    public boolean cancelled() {
        return false;
    }

    @Override
    public void end(Status status) {
        deliver(() -> ended.accept(status));
        over = true;
    }
}
