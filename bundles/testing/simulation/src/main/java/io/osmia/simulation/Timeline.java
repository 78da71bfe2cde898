package io.osmia.simulation;

import io.osmia.store.loop.VirtualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** What is to happen, one thing after the other, on a clock that goes from one to the next. Of two at one time the first comes first. */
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

    /** A steady time: nobody sets it. */
    Instant now() {
        return clock.steady().now();
    }

    void after(Duration time, Runnable what) {
        at(now().plus(time), what);
    }

    /** What lies in the past happens now. */
    void at(Instant time, Runnable what) {
        entries.add(new Entry(time.isBefore(now()) ? now() : time, number++, what));
    }

    /** When the next thing is due; null when there is none. */
    @Nullable
    Instant next() {
        return entries.isEmpty() ? null : entries.element().at();
    }

    /** Does one thing that is due; false when none is. */
    boolean doNext() {
        if (entries.isEmpty() || entries.element().at().isAfter(now())) {
            return false;
        }
        entries.remove().what().run();
        return true;
    }
}
