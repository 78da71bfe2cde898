package io.osmia.orchestrator.internal.start;

import io.osmia.orchestrator.internal.task.Origins;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.TaskOrigin;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Why a task stays in its slot although its node or engine is away.
 *
 * @param until {@link Instant#MAX} for no limit
 * @param byData whether local data are the reason, which any commit can change
 * @param since the beginning of a limited one
 */
public record Hold(String reason, Instant until, boolean byData, Optional<Instant> since) {

    static Hold unlimited(String reason, boolean byData) {
        return new Hold(reason, Instant.MAX, byData, Optional.empty());
    }

    /**
     * Empty once the time has passed.
     *
     * @param firstSeen counts until the task's origin has the beginning
     */
    public static Optional<Hold> limited(String reason, Task task, Instant firstSeen, Duration limit, Instant now) {
        TaskOrigin origin = Origins.of(task);
        Instant since =
                origin.hasKeptSince() && !Times.of(origin.getKeptSince()).isAfter(now) ? Times.of(origin.getKeptSince())
                        : firstSeen;
        return Optional.of(new Hold(reason, since.plus(limit), false, Optional.of(since)))
                .filter(hold -> now.isBefore(hold.until));
    }

    public Hold because(String other) {
        return new Hold(other, until, byData, since);
    }
}
