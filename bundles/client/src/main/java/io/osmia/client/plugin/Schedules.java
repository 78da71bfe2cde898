package io.osmia.client.plugin;

import io.osmia.settings.ServiceSettings;
import java.time.Instant;

/** Reads schedules as periodic jobs and backups have them: a cron expression in UTC, or a text such as {@code @daily}. */
public final class Schedules {

    private Schedules() {}

    /**
     * The last time at which the schedule was due. The intervals of {@code @every} count from the start of 1970.
     *
     * @throws IllegalArgumentException with a text for users, if the schedule is malformed
     */
    public static Instant lastDue(String schedule, Instant now) {
        return ServiceSettings.SCHEDULE.type().parser().apply(schedule).latest(Instant.EPOCH, now);
    }
}
