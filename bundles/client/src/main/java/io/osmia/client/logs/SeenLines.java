package io.osmia.client.logs;

import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.LogMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Remembers how far each task's output was delivered, so that a new stream can resume without duplicates. */
public final class SeenLines {

    /** A new stream starts this much earlier, to allow for clock skew and delays between nodes. */
    private static final Duration OVERLAP = Duration.ofMinutes(1);

    private final Map<String, Instant> latest = new HashMap<>();
    private boolean timeless;
    private Map<String, Instant> before = Map.of();

    /** Marks the start of a new stream, which repeats some lines. */
    public void again() {
        before = Map.copyOf(latest);
    }

    /** Whether a line had no timestamp; such output cannot be resumed. */
    public boolean hasTimeless() {
        return timeless;
    }

    /** The time from which the next stream has to start, not before {@code first}. */
    public Instant since(Instant first) {
        return latest.values().stream()
                .max(Instant::compareTo)
                .map(last -> last.minus(OVERLAP))
                .filter(first::isBefore)
                .orElse(first);
    }

    /** Records the line, and returns whether no earlier stream has delivered it. */
    public boolean isNew(LogMessage line) {
        if (!line.hasTimestamp()) {
            timeless = true;
            return true;
        }
        String origin = line.getContext().getTaskId() + " " + line.getStreamValue();
        Instant at = Times.of(line.getTimestamp());
        latest.merge(origin, at, (one, other) -> one.isAfter(other) ? one : other);
        Instant shown = before.get(origin);
        return shown == null || at.isAfter(shown);
    }
}
