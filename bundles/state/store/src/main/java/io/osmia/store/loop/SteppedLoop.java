package io.osmia.store.loop;

import io.osmia.roles.Clock;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.Subscription;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A control loop of a {@link LoopRunner}. It behaves like a {@link StoreLoop}, but only acts in {@link #step}. */
public final class SteppedLoop {

    private static final int CAPACITY = 1 << 20;

    private final String name;
    private final Store store;
    private final Clock clock;
    private final Reactor reactor;
    private final Subscription subscription;
    private long deliveredVersion;
    private boolean started;
    private boolean woken = true;

    /** When the reactor starts again after a temporary refusal of the store; null while it works. */
    private @Nullable Instant restartAt;

    /** The reactor's deadline after its last step. */
    private @Nullable Instant deadline;

    SteppedLoop(String name, Store store, Clock steady, Reactor reactor) {
        this.name = name;
        this.store = store;
        this.clock = steady;
        this.reactor = reactor;
        this.subscription = store.subscribe(name, CAPACITY);
        this.deliveredVersion = subscription.start().version();
    }

    public String name() {
        return name;
    }

    /** Makes the loop due. Call it after passing a message to the reactor directly. */
    public void wake() {
        woken = true;
    }

    /** When the loop has to act even without a commit; null for never. */
    @Nullable
    Instant deadline() {
        return restartAt != null ? restartAt : deadline;
    }

    boolean hasUndeliveredCommits() {
        return restartAt == null && deliveredVersion != store.view().version();
    }

    boolean isDue() {
        Instant next = deadline();
        return (woken && restartAt == null) || hasUndeliveredCommits() || (next != null && !next.isAfter(clock.now()));
    }

    void start() {
        reactor.start(started ? store.view() : subscription.start(), clock.now());
        started = true;
        restartAt = null;
    }

    /**
     * Delivers the waiting commits and lets the reactor act. After a temporary refusal of the store the loop pauses, and then
     * starts again from the committed state. Other exceptions of the reactor are passed on.
     */
    public void step() {
        if (restartAt != null && clock.now().isBefore(restartAt)) {
            return;
        }
        woken = false;
        try {
            if (restartAt != null || !started) {
                start();
            }
            deliver();
            reactor.tick(clock.now());
            deadline = reactor.deadline();
        } catch (StoreException refusal) {
            if (!refusal.reason().passes()) {
                throw refusal;
            }
            restartAt = clock.now().plus(StoreLoop.RESTART_PAUSE);
        }
    }

    private void deliver() {
        for (Subscription.Delivery next = poll(); next != null; next = poll()) {
            switch (next) {
                case Subscription.Committed(var commit) -> {
                    deliveredVersion = commit.version();
                    reactor.commit(commit, clock.now());
                }
                case Subscription.Resync(var view) -> {
                    deliveredVersion = view.version();
                    reactor.start(view, clock.now());
                }
                case Subscription.Closed() -> throw new IllegalStateException(name + ": the subscription is closed");
            }
        }
    }

    private Subscription.@Nullable Delivery poll() {
        try {
            return subscription.poll(Duration.ZERO);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(name + ": interrupted", e);
        }
    }

    void close() {
        subscription.close();
    }
}
