package io.osmia.launcher;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;

/**
 * Lets each kind of warning of Ratis into the log once a minute, on one line. Ratis warns of every message that a stopped manager
 * misses, with a stack trace.
 */
final class RatisWarnings implements Filter {

    static final String RATIS = "org.apache.ratis";

    private static final Duration EVERY = Duration.ofMinutes(1);

    /** Ids, indexes and durations, in which repetitions differ. */
    private static final Pattern VARIABLE = Pattern.compile("\\w*\\d\\w*");

    /** The time at which each kind was last logged, within the last minute. */
    private final Map<String, Instant> logged = new HashMap<>();

    @Override
    public synchronized boolean isLoggable(LogRecord record) {
        if (!record.getLevel().equals(Level.WARNING) || !String.valueOf(record.getLoggerName()).startsWith(RATIS)) {
            return true;
        }
        Instant now = record.getInstant();
        logged.values().removeIf(time -> Duration.between(time, now).abs().compareTo(EVERY) >= 0);
        if (logged.putIfAbsent(VARIABLE.matcher(String.valueOf(record.getMessage())).replaceAll(""), now) != null) {
            return false;
        }
        if (record.getThrown() != null) {
            record.setMessage(record.getMessage() + ": " + record.getThrown());
            record.setThrown(null);
        }
        return true;
    }
}
