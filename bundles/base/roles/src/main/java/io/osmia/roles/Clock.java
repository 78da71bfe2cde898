package io.osmia.roles;

import java.time.Instant;

/** Provides the time. Core code never reads the system clock itself. */
@FunctionalInterface
public interface Clock {

    /**
     * Wall clock time, for time stamps. It may be set forward or back by hours at any moment, so do not measure
     * durations with it.
     */
    Instant now();

    /**
     * A monotonic clock for measuring durations. It starts at the current time of this clock, and is not affected when
     * the wall clock is set. Times of different monotonic clocks cannot be compared.
     */
    default Clock steady() {
        return this;
    }

    /** Like {@link #steady}, but without the time in which this process could not run (rule 8.1.2). */
    default Clock running() {
        return steady();
    }
}
