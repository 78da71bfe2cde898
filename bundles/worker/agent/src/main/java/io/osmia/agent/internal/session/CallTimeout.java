package io.osmia.agent.internal.session;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The time for which an agent waits for its manager, across sessions (rule 6.11.5). It is short while answers are quick, so that most
 * of a node's grace remains for finding another manager. It grows when they are slow, because each new session adds all assignments
 * and states to the managers' work. Thread-safe.
 */
public final class CallTimeout {

    private static final long SHORTEST = TimeUnit.SECONDS.toNanos(1);
    private static final long USUAL = TimeUnit.SECONDS.toNanos(5);
    private static final long LONGEST = TimeUnit.SECONDS.toNanos(20);
    /** A call may take this many times as long as the last heartbeat. */
    private static final int MARGIN = 8;

    private long nanos = USUAL;

    public synchronized Duration ofHeartbeat() {
        return Duration.ofNanos(nanos);
    }

    /** For the first message of a session, and for reports. */
    public synchronized Duration ofOtherCalls() {
        return Duration.ofNanos(Math.max(USUAL, nanos));
    }

    /** @param period the time until the next heartbeat */
    public synchronized void answered(Duration took, Duration period) {
        long least = Math.clamp(period.toNanos() / 2, SHORTEST, USUAL);
        nanos = Math.clamp(MARGIN * took.toNanos(), least, LONGEST);
    }

    public synchronized void expired() {
        nanos = Math.min(2 * nanos, LONGEST);
    }
}
