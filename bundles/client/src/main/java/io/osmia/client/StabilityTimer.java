package io.osmia.client;

import io.osmia.wire.osmia.ServiceConvergence;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Measures, by the client's clock, how long a service has had the same state and the same tasks. */
final class StabilityTimer {

    private @Nullable ServiceConvergence first;
    private Instant since = Instant.EPOCH;

    Duration unchangedFor(ServiceConvergence state, Instant now) {
        if (first == null || first.getState() != state.getState() || first.getTasksDigest() != state.getTasksDigest()) {
            first = state;
            since = now;
        }
        return Duration.between(since, now);
    }
}
