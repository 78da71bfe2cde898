package io.osmia.scheduler.internal;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Spaces the retries of waiting tasks that no change of the cluster causes (rule 4.1.4). Used by one thread at a time. */
final class Retries {

    private static final Duration SPACING = Duration.ofSeconds(2);

    private boolean requested;
    private Instant earliest = Instant.EPOCH;

    void request() {
        requested = true;
    }

    /** Null unless a retry is requested. */
    @Nullable
    Instant dueAt() {
        return requested ? earliest : null;
    }

    /** Whether a retry is due. It then counts as done. */
    boolean takeDue(Instant now) {
        if (!requested || now.isBefore(earliest)) {
            return false;
        }
        requested = false;
        earliest = now.plus(SPACING);
        return true;
    }
}
