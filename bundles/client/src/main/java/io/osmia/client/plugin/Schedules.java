package io.osmia.client.plugin;

import io.osmia.settings.Schedule;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.ValueType;
import java.time.Duration;
import java.time.Instant;

/** Reads schedules as periodic jobs and backups have them: a cron expression, or a text such as {@code @daily}. */
public final class Schedules {

    private Schedules() {}

    /**
     * The last time at which the schedule was due, in UTC. The intervals of {@code @every} count from the start of 1970.
     *
     * @throws IllegalArgumentException with a text for users, if the schedule is malformed
     */
    public static Instant lastDue(String schedule, Instant now) {
        return lastDue(schedule, "UTC", now);
    }

    /**
     * The last time at which the schedule was due in a time zone.
     *
     * @param zone such as {@code Europe/Berlin}
     * @throws IllegalArgumentException with a text for users, if the schedule or the zone is malformed
     */
    public static Instant lastDue(String schedule, String zone, Instant now) {
        return Schedule.dueTimes(schedule, ServiceSettings.ZONE.type().parser().apply(zone)).latest(Instant.EPOCH, now);
    }

    /**
     * Reads a time as labels have it, such as {@code 1h30m}.
     *
     * @throws IllegalArgumentException with a text for users, if it is malformed
     */
    public static Duration duration(String text) {
        return ValueType.TIME.parser().apply(text);
    }
}
