package io.osmia.executor.docker.internal;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates the calls for one container that must not overlap: a container is started at most once, and never by a
 * call that began before the container was stopped. Also caches the last known state, for callers that must not wait
 * for the engine.
 */
final class ContainerTracker {

    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    /** Orders requests and events. */
    private final AtomicLong sequence = new AtomicLong();

    Entry of(String container) {
        return entries.computeIfAbsent(container, name -> new Entry(now()));
    }

    /** The last known state; creates no entry for an unknown container. */
    Optional<Container> known(String container) {
        Entry entry = entries.get(container);
        return entry == null ? Optional.empty() : entry.known();
    }

    /** The last known state, unless an event has arrived since the request for it was sent. */
    Optional<Container> current(String container) {
        Entry entry = entries.get(container);
        return entry == null ? Optional.empty() : entry.current();
    }

    /** Call it before a request to the engine, and pass the result to {@link Entry#know}. */
    long now() {
        return sequence.incrementAndGet();
    }

    /** Removes the entry of a deleted container. */
    void forget(String container) {
        entries.remove(container);
    }

    /** Marks the cached state as outdated, after an event. */
    void changed(String container) {
        Entry entry = entries.get(container);
        if (entry != null) {
            entry.changed(now());
        }
    }

    /** Marks all cached states as outdated, after events may have been lost. */
    void changedAll() {
        entries.keySet().forEach(this::changed);
    }

    /** The entry of one container. */
    static final class Entry {

        final ReentrantLock starting = new ReentrantLock();

        /** Number of stop calls so far. */
        private volatile int stops;

        /** A start request was sent, but not answered: the engine may still execute it. */
        volatile boolean startInDoubt;

        // guarded by this
        private @Nullable Container known;
        private long askedAt;
        private long changedAt;

        /** Events from before the entry were not recorded, so its creation counts as one. */
        private Entry(long now) {
            changedAt = now;
        }

        int stops() {
            return stops;
        }

        synchronized void stopping() {
            stops++;
        }

        /** Keeps the answer to the latest request, whichever arrives last. */
        synchronized void know(Container container, long asked) {
            if (asked > askedAt) {
                known = container;
                askedAt = asked;
            }
        }

        private synchronized void changed(long now) {
            changedAt = Math.max(changedAt, now);
        }

        private synchronized Optional<Container> known() {
            return Optional.ofNullable(known);
        }

        private synchronized Optional<Container> current() {
            return askedAt > changedAt ? known() : Optional.empty();
        }
    }
}
