package io.osmia.client;

import io.osmia.wire.Times;
import io.osmia.wire.osmia.LogLine;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Remembers how far each task's output was shown, so that another stream can go on there. */
final class SeenLines {

    /** How much the clocks of machines, and the ways of their lines, may differ. */
    private static final Duration OVERLAP = Duration.ofMinutes(1);

    private final Map<String, Instant> latest = new HashMap<>();
    private boolean timeless;
    private Map<String, Instant> before = Map.of();

    /** The next lines come from another stream, which repeats some. */
    void again() {
        before = Map.copyOf(latest);
    }

    /** Whether there were lines without a time, as of plain processes: nothing tells where they would go on. */
    boolean hasTimeless() {
        return timeless;
    }

    /** Where the next stream has to begin. */
    Instant since(Instant first) {
        return latest.values().stream()
                .max(Instant::compareTo)
                .map(last -> last.minus(OVERLAP))
                .filter(first::isBefore)
                .orElse(first);
    }

    /** Whether the line has not been shown yet. */
    boolean isNew(LogLine line) {
        if (!line.hasTimestamp()) {
            timeless = true;
            return true;
        }
        String origin = line.getTaskId() + " " + line.getStreamValue();
        Instant at = Times.of(line.getTimestamp());
        latest.merge(origin, at, (one, other) -> one.isAfter(other) ? one : other);
        Instant shown = before.get(origin);
        return shown == null || at.isAfter(shown);
    }
}
