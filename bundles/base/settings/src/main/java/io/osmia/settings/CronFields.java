package io.osmia.settings;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoField;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The five fields of a crontab line, with the rules of Vixie's cron. They match local times. */
final class CronFields {

    /** The calendar repeats after this many years, with its days of the week. */
    private static final int CYCLE_YEARS = 400;
    private static final int MINUTES_OF_HOUR = 60;
    private static final int SUNDAY = 7;
    private static final Pattern ITEM = Pattern.compile("(?:\\*?|\\+?(\\w+)(?:-(\\w+))?)(?:/(\\d{1,9}))?");

    private static final Field MINUTE = new Field("minute", 0, 59, List.of());
    private static final Field HOUR = new Field("hour", 0, 23, List.of());
    private static final Field DAY = new Field("day of month", 1, 31, List.of());
    private static final Field MONTH = new Field("month", 1, 12,
            List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"));
    private static final Field WEEKDAY =
            new Field("day of week", 0, SUNDAY, List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat"));

    private final BitSet minutesOfDay = new BitSet();
    private final BitSet days;
    private final BitSet months;
    private final BitSet weekdays;

    /** Whether a date has to match both day fields; otherwise one is enough. */
    private final boolean bothDays;

    /**
     * @param words five, in lower case
     * @throws IllegalArgumentException with a message for the user
     */
    CronFields(List<String> words) {
        BitSet minutes = MINUTE.parse(words.get(0));
        HOUR.parse(words.get(1)).stream()
                .forEach(hour -> minutes.stream().forEach(minute -> minutesOfDay.set(hour * MINUTES_OF_HOUR + minute)));
        days = DAY.parse(words.get(2));
        months = MONTH.parse(words.get(3));
        weekdays = WEEKDAY.parse(words.get(4));
        weekdays.set(SUNDAY, weekdays.get(0) || weekdays.get(SUNDAY));
        bothDays = words.get(2).startsWith("*") || words.get(4).startsWith("*");
    }

    /** The first matching minute after this time; empty if no year has such a date. */
    Optional<LocalDateTime> next(LocalDateTime after) {
        LocalDate today = after.toLocalDate();
        int later = minutesOfDay.nextSetBit(after.get(ChronoField.MINUTE_OF_DAY) + 1);
        if (later >= 0 && matches(today)) {
            return Optional.of(today.atStartOfDay().plusMinutes(later));
        }
        return today.plusDays(1).datesUntil(today.plusYears(CYCLE_YEARS)).filter(this::matches).findFirst()
                .map(date -> date.atStartOfDay().plusMinutes(minutesOfDay.nextSetBit(0)));
    }

    private boolean matches(LocalDate date) {
        boolean day = days.get(date.getDayOfMonth());
        boolean weekday = weekdays.get(date.getDayOfWeek().getValue());
        return months.get(date.getMonthValue()) && (bothDays ? day && weekday : day || weekday);
    }

    /** @param names the names of the values, from the least one on */
    private record Field(String title, int least, int most, List<String> names) {

        BitSet parse(String text) {
            BitSet values = new BitSet();
            // A comma at the end is accepted, because stored schedules may have one.
            for (String item : text.replaceFirst(",$", "").split(",", -1)) {
                add(item, values);
            }
            return values;
        }

        private void add(String item, BitSet values) {
            Matcher form = ITEM.matcher(item);
            if (item.isEmpty() || !form.matches()) {
                throw problem(item, "is not of the form 5, 1-5, * or */5");
            }
            int first = form.group(1) == null ? least : value(form.group(1));
            int last = last(form, first);
            int step = form.group(3) == null ? 1 : Integer.parseInt(form.group(3));
            if (last < first || step == 0) {
                throw problem(item, step == 0 ? "has a step of 0" : "ends before it begins");
            }
            for (int value = first; value <= last; value += step) {
                values.set(value);
            }
        }

        private int last(Matcher form, int first) {
            if (form.group(2) == null) {
                return form.group(1) == null || form.group(3) != null ? most : first;
            }
            int last = value(form.group(2));
            return form.group(2).equals("sun") && !form.group(1).equals("sun") ? SUNDAY : last;
        }

        private int value(String word) {
            int value = word.matches("\\d{1,9}") ? Integer.parseInt(word) : least + names.indexOf(word);
            if (value < least || value > most) {
                throw problem(word, "is not a number from " + least + " to " + most
                        + (names.isEmpty() ? "" : ", and no name such as " + names.getFirst()));
            }
            return value;
        }

        private IllegalArgumentException problem(String text, String cause) {
            return new IllegalArgumentException("the " + title + " '" + text + "' " + cause);
        }
    }
}
