package io.osmia.raft.internal.ratis;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Measures for how long a member has had uncommitted entries without any commit. One thread observes, and any thread may read. */
final class CommitStall {

    private record Wait(long term, long committed, long since, long observed) {}

    private final LongSupplier clock;
    private volatile @Nullable Wait wait;

    /** @param clock nanoseconds since any fixed moment */
    CommitStall(LongSupplier clock) {
        this.clock = clock;
    }

    /** A new term begins anew: its leader is not to blame for the time without one. */
    void observe(long term, long committed, long last) {
        Wait former = wait;
        long now = clock.getAsLong();
        if (last <= committed) {
            wait = null;
        } else if (former == null || former.term() != term || former.committed() != committed) {
            wait = new Wait(term, committed, now, now);
        } else {
            wait = new Wait(term, committed, former.since(), now);
        }
    }

    Duration length() {
        return wait instanceof Wait present ? Duration.ofNanos(present.observed() - present.since()) : Duration.ZERO;
    }
}
