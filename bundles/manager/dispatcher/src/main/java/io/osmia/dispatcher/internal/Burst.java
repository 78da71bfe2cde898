package io.osmia.dispatcher.internal;

import io.osmia.store.machine.Batches;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Delays all streams during a long series of large commits (rule 6.1). Each such commit has only a task or two for each node, which
 * the {@link Pace} of the node's stream would send at once.
 */
final class Burst {

    private static final int LARGE_COMMIT = Batches.MAX_CHANGES;

    /** More commits than one wave of a usual rolling update has. */
    private static final int LONG_SERIES = 20;

    private static final Duration LONGEST_DELAY = Duration.ofMillis(500);

    private final Duration gap;
    private int commits;
    private Instant end = Instant.MIN;
    private Instant sent = Instant.MIN;
    private boolean delaying;

    /** @param gap the time without a large commit that ends a series */
    Burst(Duration gap) {
        this.gap = gap;
    }

    void committed(int changes, Instant now) {
        if (changes >= LARGE_COMMIT) {
            commits = now.isBefore(end) ? commits + 1 : 1;
            end = now.plus(gap);
        }
    }

    /** Whether the streams may send now. */
    boolean admits(Instant now) {
        delaying = now.isBefore(notBefore());
        if (!delaying) {
            sent = now;
        }
        return !delaying;
    }

    /** Postpones the deadline of the streams. */
    @Nullable
    Instant deadline(@Nullable Instant due) {
        return delaying ? notBefore() : due;
    }

    private Instant notBefore() {
        Instant latest = sent.plus(LONGEST_DELAY);
        return commits < LONG_SERIES ? Instant.MIN : latest.isBefore(end) ? latest : end;
    }
}
