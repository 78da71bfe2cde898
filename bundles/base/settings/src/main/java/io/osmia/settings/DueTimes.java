package io.osmia.settings;

import java.time.Duration;
import java.time.Instant;

/** The times at which a schedule is due (rule 3.3.8). */
public interface DueTimes {

    /** The first due time after a due time, or after the start of the schedule. */
    Instant next(Instant after);

    /** The last due time from {@code due} to {@code now}, both included. */
    Instant latest(Instant due, Instant now);

    /** Due at a fixed distance, counted from the start of the schedule. */
    record Interval(Duration length) implements DueTimes {

        public Interval {
            if (length.compareTo(Duration.ofSeconds(1)) < 0) {
                throw new IllegalArgumentException("the shortest interval is '@every 1s'");
            }
        }

        @Override
        public Instant next(Instant after) {
            return after.plus(length);
        }

        @Override
        public Instant latest(Instant due, Instant now) {
            return due.plus(length.multipliedBy(Duration.between(due, now).dividedBy(length)));
        }
    }
}
