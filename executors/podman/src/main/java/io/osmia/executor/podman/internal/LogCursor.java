package io.osmia.executor.podman.internal;

import io.osmia.api.executor.ExecutorException;
import io.osmia.executor.shared.engine.EngineFormats;
import java.time.Instant;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A position in a container's output. Podman 4 reports the time of a line in whole seconds only. So a position consists
 * of a second, the number of complete lines of each stream since that second, and the second of the last of them. This
 * works because the order of the lines never changes; only when a full log is rotated, the counted lines may be
 * missing.
 *
 * <p>A cursor is used for one pass over the output; {@link #position} is the start of the next one.
 */
final class LogCursor {

    private static final Pattern POSITION =
            Pattern.compile("(-?[0-9]{1,18}) ([0-9]{1,18}) ([0-9]{1,18}) (-?[0-9]{1,18}\\.[0-9]{9})( -?[0-9]{1,18})?");

    private static final long NO_SECOND = Long.MIN_VALUE;

    /** If the clock is set back by up to this number of seconds, no line is skipped. */
    private static final long STEP = 2;

    /** Start of the requested time range. */
    private final Instant since;

    private final long base;
    private final long last;
    private final long[] toSkip;
    private final TreeMap<Long, long[]> ended = new TreeMap<>();

    /** All lines since this second are counted. */
    private long counted;

    /** Second in which the unfinished line of each stream began. */
    private final long[] begun = {NO_SECOND, NO_SECOND};

    private LogCursor(Instant since, long base, long last, long out, long err) {
        this.since = since;
        this.base = base;
        this.last = last;
        this.toSkip = new long[] {out, err};
        this.counted = base;
    }

    static LogCursor atTheBeginning(Instant since) {
        return new LogCursor(since, NO_SECOND, NO_SECOND, 0, 0);
    }

    static LogCursor at(String position, Instant since) throws ExecutorException {
        Matcher place = POSITION.matcher(position);
        if (!place.matches()) {
            throw Refusals.never("'" + position + "' is not a position in the output of a container");
        }
        String[] parts = place.group(4).split("\\.");
        Instant before = Instant.ofEpochSecond(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
        return new LogCursor(
                before.isAfter(since) ? before : since,
                Long.parseLong(place.group(1)),
                place.group(5) == null ? Long.MAX_VALUE : Long.parseLong(place.group(5).strip()),
                Long.parseLong(place.group(2)),
                Long.parseLong(place.group(3)));
    }

    /** The time to request from Podman: only later lines are needed; null for all. */
    @Nullable
    Instant after() {
        Instant floor = since.equals(Instant.EPOCH) ? Instant.MIN : since.minusNanos(1);
        if (base != NO_SECOND && Instant.ofEpochSecond(base - 1).isAfter(floor)) {
            floor = Instant.ofEpochSecond(base - 1);
        }
        return floor.equals(Instant.MIN) ? null : floor;
    }

    /** Records a piece of a line; false when it is older than the start of this pass. */
    boolean piece(int stream, Instant at) {
        long second = at.getEpochSecond();
        if (second < base) {
            return false;
        }
        if (begun[stream] == NO_SECOND) {
            begun[stream] = second;
        }
        return true;
    }

    /** Records the end of a line; returns whether the line is new. */
    boolean end(int stream, Instant at) {
        begun[stream] = NO_SECOND;
        ended.computeIfAbsent(at.getEpochSecond(), s -> new long[2])[stream]++;
        if (toSkip[stream] > 0 && at.getEpochSecond() <= last) {
            toSkip[stream]--;
            return false;
        }
        return true;
    }

    /** The position after the last complete line. */
    String position() {
        long latest = ended.isEmpty() ? Math.max(base, 0) : ended.lastKey();
        long from = latest - STEP;
        for (long second : begun) {
            from = second == NO_SECOND ? from : Math.min(from, second);
        }
        from = Math.max(from, counted);
        counted = from;
        ended.headMap(from).clear();
        long[] sum = new long[2];
        for (long[] counts : ended.values()) {
            sum[0] += counts[0];
            sum[1] += counts[1];
        }
        return from + " " + sum[0] + " " + sum[1] + " " + EngineFormats.seconds(since) + " " + latest;
    }
}
