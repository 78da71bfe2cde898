package io.osmia.raft.internal.lifecycle;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Detects that a polled condition has held for a given time. Used by one thread. */
final class ConditionTimer {

    private final long nanos;
    private final LongSupplier clock;
    private boolean before;
    private long since;

    /** @param clock nanoseconds since any fixed moment */
    ConditionTimer(Duration tooLong, LongSupplier clock) {
        this.nanos = tooLong.toNanos();
        this.clock = clock;
    }

    /**
     * Records whether the condition holds now. Returns true when it has held at every poll for the whole time, and then
     * starts again.
     */
    boolean look(boolean now) {
        long at = clock.getAsLong();
        if (!before || !now) {
            since = at;
        }
        before = now;
        boolean tooLong = now && at - since >= nanos;
        if (tooLong) {
            since = at;
        }
        return tooLong;
    }
}
