package io.osmia.settings;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Map;

/**
 * Due at times of day in a zone, also where daylight saving time leaves out or repeats an hour.
 *
 * @param everyHour whether the hour field is a star; such a schedule also runs in both passes of a repeated hour
 */
record Cron(CronFields fields, boolean everyHour, ZoneId zone) implements DueTimes {

    private static final String EXAMPLES =
            "write it like '30 2 * * mon-fri' (minute, hour, day of month, month, day of week), '@daily' or"
                    + " '@every 90s'";
    private static final Map<String, String> NAMED = Map.of(
            "@hourly", "0 * * * *", "@daily", "0 0 * * *", "@midnight", "0 0 * * *", "@weekly", "0 0 * * 0",
            "@monthly", "0 0 1 * *", "@yearly", "0 0 1 1 *", "@annually", "0 0 1 1 *");

    static Cron parse(List<String> given, ZoneId zone) {
        String text = String.join(" ", given);
        List<String> words = List.of(NAMED.getOrDefault(text, text).split(" "));
        if (words.size() != 5) {
            String seconds = words.size() == 6 ? ", and there is no field for seconds" : "";
            throw new IllegalArgumentException("a schedule has five fields" + seconds + "; " + EXAMPLES);
        }
        Cron cron = new Cron(fields(words), words.get(1).equals("*"), zone);
        if (cron.fields.next(LocalDate.EPOCH.atStartOfDay()).isEmpty()) {
            throw new IllegalArgumentException("this date never occurs; " + EXAMPLES);
        }
        return cron;
    }

    private static CronFields fields(List<String> words) {
        try {
            return new CronFields(words);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + "; " + EXAMPLES, e);
        }
    }

    @Override
    public Instant next(Instant after) {
        return everyHour ? nextInAnyHour(after) : nextAtTimeOfDay(after);
    }

    private Instant nextInAnyHour(Instant after) {
        ZoneOffset offset = zone.getRules().getOffset(after);
        Instant due = following(LocalDateTime.ofInstant(after, offset)).toInstant(offset);
        ZoneOffsetTransition change = zone.getRules().nextTransition(after);
        while (change != null && !due.isBefore(change.getInstant())) {
            due = following(change.getDateTimeAfter().minusSeconds(1)).toInstant(change.getOffsetAfter());
            change = zone.getRules().nextTransition(change.getInstant());
        }
        return due;
    }

    /** A time that the zone leaves out is due at the end of the gap; a time that it repeats is due in the first pass. */
    private Instant nextAtTimeOfDay(Instant after) {
        LocalDateTime local = LocalDateTime.ofInstant(after, zone);
        while (true) {
            local = following(local);
            ZoneOffsetTransition change = zone.getRules().getTransition(local);
            Instant due = change != null && change.isGap() ? change.getInstant() : local.atZone(zone).toInstant();
            if (due.isAfter(after)) {
                return due;
            }
        }
    }

    private LocalDateTime following(LocalDateTime local) {
        return fields.next(local).orElseThrow();
    }

    /** Bisects, because the clock may have been set past years of due times. */
    @Override
    public Instant latest(Instant due, Instant now) {
        Instant latest = due;
        for (Instant end = now; !next(latest).isAfter(now);) {
            Instant middle = latest.plus(Duration.between(latest, end).dividedBy(2));
            Instant candidate = next(middle);
            if (candidate.isAfter(now)) {
                end = middle;
            } else {
                latest = candidate;
                end = now;
            }
        }
        return latest;
    }
}
