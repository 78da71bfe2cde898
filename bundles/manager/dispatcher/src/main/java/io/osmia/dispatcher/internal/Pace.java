package io.osmia.dispatcher.internal;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Decides when waiting changes are passed on. Few changes go out at once. After a large batch the next one is delayed,
 * so that a burst travels in a few large messages. The delay is proportional to the batch: each wave of a rolling update waits
 * for several batches of moderate size.
 */
public final class Pace {

    /** Size above which a batch delays the next one. */
    private static final int LARGE_BATCH = 32;

    private final Duration quiet;
    private final int atOnce;
    private Instant notBefore = Instant.MIN;

    public Pace(Duration quiet, int atOnce) {
        this.quiet = quiet;
        this.atOnce = atOnce;
    }

    boolean due(int waiting, Instant now) {
        return waiting > 0 && (waiting >= atOnce || !now.isBefore(notBefore));
    }

    /** When the waiting changes are due; null when there are none. */
    @Nullable
    Instant next(int waiting) {
        return waiting == 0 ? null : notBefore;
    }

    void went(int size, Instant now) {
        notBefore = size > LARGE_BATCH ? now.plus(quiet.multipliedBy(Math.min(size, atOnce)).dividedBy(atOnce)) : now;
    }
}
