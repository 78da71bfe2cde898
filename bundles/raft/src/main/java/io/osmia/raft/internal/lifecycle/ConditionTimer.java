package io.osmia.raft.internal.lifecycle;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Tells a condition that lasts from one that holds for a moment. Used by one thread, which looks now and then. */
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
     * Notes whether the condition holds now. Returns true when it has held at each look for too long, and counts anew from
     * then on.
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
