package io.osmia.store.loop;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A deadline for each id, ordered by time. */
public final class DeadlineQueue {

    private record Due(Instant at, String id) implements Comparable<Due> {

        @Override
        public int compareTo(Due other) {
            int byTime = at.compareTo(other.at);
            return byTime != 0 ? byTime : id.compareTo(other.id);
        }
    }

    private final SortedMap<String, Instant> times = new TreeMap<>();
    private final SortedSet<Due> order = new TreeSet<>();

    /** Sets or replaces the deadline of an id. */
    public void set(String id, Instant at) {
        remove(id);
        times.put(id, at);
        order.add(new Due(at, id));
    }

    public void remove(String id) {
        Instant at = times.remove(id);
        if (at != null) {
            order.remove(new Due(at, id));
        }
    }

    /** Removes and returns the id with the earliest expired deadline; null when there is none. */
    public @Nullable String takeDue(Instant now) {
        if (order.isEmpty() || order.first().at().isAfter(now)) {
            return null;
        }
        String id = order.first().id();
        remove(id);
        return id;
    }

    /** Removes and returns all ids with an expired deadline, the earliest first. */
    public List<String> takeAllDue(Instant now) {
        List<String> due = new ArrayList<>();
        for (String id = takeDue(now); id != null; id = takeDue(now)) {
            due.add(id);
        }
        return due;
    }

    /** The earliest time; null when empty. */
    public @Nullable Instant first() {
        return order.isEmpty() ? null : order.first().at();
    }

    public void clear() {
        times.clear();
        order.clear();
    }
}
