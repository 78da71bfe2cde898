package io.osmia.agent.internal.task;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The right of a runner to begin or to end its task. Virtual threads run in the order in which they become ready: if thousands
 * of runners went ahead at once, heartbeats and raft would wait behind them until the node is DOWN. So only a few have a turn,
 * and each passes it on as soon as it has to wait for something else than a processor or the journal. Thread-safe.
 */
final class Turn {

    /** Enough to keep the journal and the processors busy; more would only take processor time from raft and heartbeats. */
    static final int AT_ONCE = Math.max(8, 4 * Runtime.getRuntime().availableProcessors());

    /** A call that takes longer waits for something, such as a pull. */
    private static final Duration LONG_BEGINNING = Duration.ofMillis(250);

    /** Shorter, since many workloads take seconds to stop, and those behind them have not even got their signal. */
    private static final Duration LONG_END = Duration.ofMillis(100);

    private final Queues queues;
    private final AtomicReference<@Nullable Semaphore> held = new AtomicReference<>();

    /** The turns that all runners of a node share. No task waits for its end because others begin. */
    record Queues(Semaphore beginning, Semaphore ending) {

        Queues() {
            this(new Semaphore(AT_ONCE, true), new Semaphore(AT_ONCE, true));
        }
    }

    Turn(Queues queues) {
        this.queues = queues;
    }

    /** Waits for a turn to begin. */
    void take() throws InterruptedException {
        queues.beginning().acquire();
        held.set(queues.beginning());
    }

    /**
     * Waits for a turn to end, but not on the caller's thread.
     *
     * @param then has to call {@link #offer}
     */
    void queueForEnd(Runnable then) {
        if (queues.ending().tryAcquire()) {
            then.run();
        } else {
            Thread.ofVirtual().name("task-end").start(() -> {
                queues.ending().acquireUninterruptibly();
                then.run();
            });
        }
    }

    /** The turn to end has come. It goes to the next runner unless this one needs it. */
    void offer(boolean needed) {
        if (!needed || !held.compareAndSet(null, queues.ending())) {
            queues.ending().release();
        }
    }

    boolean isHeld() {
        return held.get() != null;
    }

    /** For how long the runner keeps its turn in a call of the executor. */
    Duration longCall() {
        return queues.ending().equals(held.get()) ? LONG_END : LONG_BEGINNING;
    }

    /** Does nothing when it is passed on already. */
    void passOn() {
        @Nullable Semaphore queue = held.getAndSet(null);
        if (queue != null) {
            queue.release();
        }
    }
}
