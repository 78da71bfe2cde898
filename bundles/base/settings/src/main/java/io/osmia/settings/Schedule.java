package io.osmia.settings;

import static io.osmia.settings.ServiceSettings.MISSED;
import static io.osmia.settings.ServiceSettings.OVERLAP;
import static io.osmia.settings.ServiceSettings.SCHEDULE;
import static io.osmia.settings.ServiceSettings.SUSPENDED;
import static io.osmia.settings.ServiceSettings.TIMEOUT;
import static io.osmia.settings.ServiceSettings.ZONE;
import io.osmia.model.GoDuration;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of a periodic job, read from its labels (rule 3.3.7).
 *
 * @param catchesUp whether the last of the missed due times gets a run, however late
 * @param timeout zero for no limit
 * @param identity equal for schedules with the same due times
 */
public record Schedule(DueTimes times, Overlap overlap, boolean catchesUp, Duration timeout, boolean suspended,
        String identity) {

    /** What becomes of a due time while a run has not ended. */
    public enum Overlap {
        SKIP,
        QUEUE,
        REPLACE
    }

    /** Whether the service is a job with a schedule. */
    public static boolean isPeriodic(ServiceSpec spec) {
        return Modes.JOBS.include(spec) && SCHEDULE.isSet(spec);
    }

    /** Empty for a service without a schedule, and for invalid labels that were stored before they had a meaning. */
    public static Optional<Schedule> of(ServiceSpec spec) {
        try {
            return isPeriodic(spec) ? Optional.of(parse(spec.getAnnotations().getLabelsMap())) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Schedule parse(Map<String, String> labels) {
        String when = labels.getOrDefault(SCHEDULE.key(), "");
        ZoneId zone = ZONE.parse(labels);
        boolean suspended = SUSPENDED.parse(labels);
        return new Schedule(dueTimes(when, zone), Overlap.valueOf(OVERLAP.parse(labels).toUpperCase(Locale.ROOT)),
                MISSED.parse(labels).equals("once"), TIMEOUT.parse(labels), suspended,
                suspended ? "suspended" : when + " " + zone);
    }

    /** @throws IllegalArgumentException with advice for the user */
    public static DueTimes dueTimes(String text, ZoneId zone) {
        List<String> words = List.of(text.strip().toLowerCase(Locale.ROOT).split("\\s+"));
        if (words.size() == 2 && words.getFirst().equals("@every")) {
            return new DueTimes.Interval(Times.of(GoDuration.parse(words.getLast())));
        }
        return Cron.parse(words, zone);
    }

    static ZoneId zone(String name) {
        try {
            return ZoneId.of(name.strip());
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("unknown time zone; write it like Europe/Berlin or UTC", e);
        }
    }
}
