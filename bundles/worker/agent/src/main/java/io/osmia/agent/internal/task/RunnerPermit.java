package io.osmia.agent.internal.task;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The permit that a runner needs to start or stop its task. Virtual threads run in the order in which they become
 * ready: if thousands of runners went ahead at once, heartbeats and raft would wait behind them until the node is DOWN.
 * So there are few permits, and a runner releases its permit as soon as it waits for something other than a processor
 * or the journal. Thread-safe.
 */
final class RunnerPermit {

    /**
     * Permits of each kind. Enough to keep the journal and the processors busy; more would only take processor time
     * from raft and heartbeats.
     */
    static final int AT_ONCE = Math.max(8, 4 * Runtime.getRuntime().availableProcessors());

    /** How long a call of the executor keeps a start permit. A longer call waits for something, such as a pull. */
    private static final Duration LONG_BEGINNING = Duration.ofMillis(250);

    /**
     * How long a call keeps a stop permit. Shorter, since many workloads take seconds to stop, and those in the queue
     * have not got their signal yet.
     */
    private static final Duration LONG_END = Duration.ofMillis(100);

    /** The time that the SPI allows an interrupted call. Returning only needs a processor, so the permit is kept. */
    private static final Duration RETURNING = Duration.ofSeconds(1);

    private final Queues queues;
    private final AtomicReference<@Nullable Semaphore> held = new AtomicReference<>();

    /**
     * The permits that all runners of a node share. Starts and stops have separate ones, so starts never delay stops.
     *
     * @param returning how long an interrupted call keeps its permit
     */
    record Queues(Semaphore beginning, Semaphore ending, Duration returning) {

        /** @param returning is raised to the time that the SPI allows */
        Queues(Duration returning) {
            this(new Semaphore(AT_ONCE, true), new Semaphore(AT_ONCE, true),
                    Collections.max(List.of(returning, RETURNING)));
        }
    }

    RunnerPermit(Queues queues) {
        this.queues = queues;
    }

    /** Waits for a start permit, unless this runner has a permit. */
    void take() throws InterruptedException {
        if (!isHeld()) {
            queues.beginning().acquire();
            // A stop permit may have arrived meanwhile.
            if (!held.compareAndSet(null, queues.beginning())) {
                queues.beginning().release();
            }
        }
    }

    /**
     * Runs the action when a stop permit is free, without blocking the caller.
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

    /**
     * Keeps the stop permit of {@link #queueForEnd} if this runner needs it and has no permit yet; releases it
     * otherwise.
     */
    void offer(boolean needed) {
        if (!needed || !held.compareAndSet(null, queues.ending())) {
            queues.ending().release();
        }
    }

    boolean isHeld() {
        return held.get() != null;
    }

    /** How long the runner keeps its permit during a call of the executor. */
    Duration longCall(boolean interrupted) {
        if (interrupted) {
            return queues.returning();
        }
        return queues.ending().equals(held.get()) ? LONG_END : LONG_BEGINNING;
    }

    /** Releases the permit, if this runner has one. */
    void release() {
        @Nullable Semaphore queue = held.getAndSet(null);
        if (queue != null) {
            queue.release();
        }
    }
}
