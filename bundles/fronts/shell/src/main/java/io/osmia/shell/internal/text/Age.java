package io.osmia.shell.internal.text;

import com.google.protobuf.Timestamp;
import io.osmia.wire.Times;
import java.time.Duration;
import java.time.Instant;

/** Words the age of a timestamp, such as "3 minutes ago". */
public final class Age {

    private static final long MINUTE = 60;
    private static final long HOUR = 60 * MINUTE;
    private static final long DAY = 24 * HOUR;
    private static final long WEEK = 7 * DAY;
    private static final long MONTH = 30 * DAY;
    private static final long YEAR = 365 * DAY;

    private Age() {}

    public static String of(Timestamp then, Instant now) {
        long seconds = Math.max(0, Duration.between(Times.of(then), now).toSeconds());
        return seconds == 0 ? "just now" : inWords(seconds) + " ago";
    }

    /** How long until a future time. */
    public static String until(Timestamp then, Instant now) {
        long seconds = Duration.between(now, Times.of(then)).plusMillis(999).toSeconds();
        return seconds <= 0 ? "now" : "in " + inWords(seconds);
    }

    private static String inWords(long seconds) {
        if (seconds < MINUTE) {
            return count(seconds, "second");
        }
        if (seconds < HOUR) {
            return count(seconds / MINUTE, "minute");
        }
        if (seconds < 2 * DAY) {
            return count(seconds / HOUR, "hour");
        }
        if (seconds < 2 * WEEK) {
            return count(seconds / DAY, "day");
        }
        if (seconds < 2 * MONTH) {
            return count(seconds / WEEK, "week");
        }
        return seconds < 2 * YEAR ? count(seconds / MONTH, "month") : count(seconds / YEAR, "year");
    }

    private static String count(long number, String unit) {
        return number + " " + unit + (number == 1 ? "" : "s");
    }
}
