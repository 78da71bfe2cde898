package io.osmia.addon.reboots;

import io.osmia.client.plugin.Schedules;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The times for unattended reboots.
 *
 * @param schedule when it opens; empty for never
 */
public record Window(String schedule, String zone, Duration length) {

    /** Empty while it is closed. */
    Optional<Instant> openSince(Instant now) {
        return schedule.isEmpty() ? Optional.empty()
                : Optional.of(Schedules.lastDue(schedule, zone, now)).filter(start -> now.isBefore(start.plus(length)));
    }
}
