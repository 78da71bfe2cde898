package io.osmia.store.loop;

import io.osmia.roles.Clock;
import java.time.Duration;
import java.time.Instant;

/** A clock that only advances when its owner moves it. Not thread-safe. */
public final class VirtualClock implements Clock {

    private Instant steady;

    /** Difference between the wall clock and the monotonic clock. */
    private Duration offset = Duration.ZERO;

    public VirtualClock(Instant start) {
        this.steady = start;
    }

    @Override
    public Instant now() {
        return steady.plus(offset);
    }

    @Override
    public Clock steady() {
        return () -> steady;
    }

    /** Advances the monotonic clock to this time, and the wall clock with it. A time in the past changes nothing. */
    public void advanceTo(Instant time) {
        if (time.isAfter(steady)) {
            steady = time;
        }
    }

    /** Sets the wall clock forward, or back by a negative duration. The monotonic clock is not affected. */
    public void shiftWallClock(Duration forward) {
        offset = offset.plus(forward);
    }
}
