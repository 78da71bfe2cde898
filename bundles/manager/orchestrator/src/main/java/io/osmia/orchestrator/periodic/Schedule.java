package io.osmia.orchestrator.periodic;

import static io.osmia.settings.ScheduleLabels.MISSED;
import static io.osmia.settings.ScheduleLabels.OVERLAP;
import static io.osmia.settings.ScheduleLabels.SCHEDULE;
import static io.osmia.settings.ScheduleLabels.SUSPENDED;
import static io.osmia.settings.ScheduleLabels.TIMEOUT;
import static io.osmia.settings.ScheduleLabels.ZONE;
import io.osmia.settings.ScheduleLabels;
import io.osmia.wire.GoDuration;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The settings of a periodic job, read from its labels (rule 3.3.7). */
public final class Schedule {

    /** What becomes of a due time while a run has not ended. */
    enum Overlap {
        SKIP,
        QUEUE,
        REPLACE
    }

    final DueTimes times;
    final Overlap overlap;
    /** Whether the last of the missed due times gets a run, however late. */
    final boolean catchesUp;
    /** Zero for no limit. */
    final Duration timeout;
    final boolean suspended;
    /** Equal for schedules with the same due times. */
    final String identity;

    private final Map<String, String> labels;

    private Schedule(Map<String, String> labels) {
        this.labels = labels;
        ZoneId zone = read(ZONE, "UTC", Schedule::zone);
        times = read(SCHEDULE, "", text -> dueTimes(text, zone));
        overlap = Overlap.valueOf(choice(OVERLAP, "skip", "queue", "replace").toUpperCase(Locale.ROOT));
        catchesUp = choice(MISSED, "once", "skip").equals("once");
        timeout = read(TIMEOUT, "0", text -> Times.of(GoDuration.parse(text)));
        suspended = choice(SUSPENDED, "false", "true").equals("true");
        identity = suspended ? "suspended" : labels.get(SCHEDULE) + " " + zone;
    }

    /** Empty for a service without a schedule, and for invalid labels that an older manager has accepted. */
    static Optional<Schedule> of(ServiceSpec spec) {
        try {
            return ScheduleLabels.isPeriodic(spec)
                    ? Optional.of(new Schedule(spec.getAnnotations().getLabelsMap()))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Why the labels of a schedule in this spec cannot be honoured. */
    public static Optional<String> problem(ServiceSpec spec) {
        Map<String, String> labels = spec.getAnnotations().getLabelsMap();
        List<String> settings =
                labels.keySet().stream().filter(key -> key.startsWith(SCHEDULE + ".")).sorted().toList();
        for (String key : settings) {
            if (!ScheduleLabels.SETTINGS.contains(key)) {
                return Optional.of("unknown label " + key + "; known: " + String.join(", ", ScheduleLabels.SETTINGS));
            }
        }
        if (!labels.containsKey(SCHEDULE)) {
            return settings.stream().findFirst().map(key -> "label " + key + " needs the label " + SCHEDULE);
        }
        if (!ScheduleLabels.isPeriodic(spec)) {
            return Optional.of("label " + SCHEDULE + " needs the mode replicated-job or global-job");
        }
        try {
            new Schedule(labels);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private <T> T read(String key, String absent, Function<String, T> parser) {
        String text = labels.getOrDefault(key, absent);
        try {
            return parser.apply(text.strip());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("label " + key + "='" + text + "': " + e.getMessage(), e);
        }
    }

    /** The first choice is the default. */
    private String choice(String key, String... choices) {
        return read(key, choices[0], text -> {
            String word = text.toLowerCase(Locale.ROOT);
            if (!List.of(choices).contains(word)) {
                throw new IllegalArgumentException("use one of " + String.join(", ", choices));
            }
            return word;
        });
    }

    private static DueTimes dueTimes(String text, ZoneId zone) {
        List<String> words = List.of(text.strip().toLowerCase(Locale.ROOT).split("\\s+"));
        if (words.size() == 2 && words.getFirst().equals("@every")) {
            return new DueTimes.Interval(Times.of(GoDuration.parse(words.getLast())));
        }
        return Cron.parse(words, zone);
    }

    private static ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("unknown time zone; write it like Europe/Berlin or UTC", e);
        }
    }
}
