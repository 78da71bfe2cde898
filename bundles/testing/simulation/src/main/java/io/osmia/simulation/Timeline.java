package io.osmia.simulation;

import io.osmia.store.loop.VirtualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * A queue of timed events with a virtual clock that jumps to the next event. Events of the same time run in the order
 * of their addition.
 */
final class Timeline {

    private final PriorityQueue<Entry> entries = new PriorityQueue<>();
    private final VirtualClock clock;
    private long number;

    private record Entry(Instant at, long number, Runnable what) implements Comparable<Entry> {

        @Override
        public int compareTo(Entry other) {
            int order = at.compareTo(other.at);
            return order != 0 ? order : Long.compare(number, other.number);
        }
    }

    Timeline(VirtualClock clock) {
        this.clock = clock;
    }

    /** The monotonic time. */
    Instant now() {
        return clock.steady().now();
    }

    void after(Duration time, Runnable what) {
        at(now().plus(time), what);
    }

    /** Schedules an event; a time in the past means now. */
    void at(Instant time, Runnable what) {
        entries.add(new Entry(time.isBefore(now()) ? now() : time, number++, what));
    }

    /** The time of the next event; null when there is none. */
    @Nullable
    Instant next() {
        return entries.isEmpty() ? null : entries.element().at();
    }

    /** Runs one due event; returns false when none is due. */
    boolean doNext() {
        if (entries.isEmpty() || entries.element().at().isAfter(now())) {
            return false;
        }
        entries.remove().what().run();
        return true;
    }
}
