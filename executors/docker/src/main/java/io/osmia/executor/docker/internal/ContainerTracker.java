package io.osmia.executor.docker.internal;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Coordinates the calls for one container that must not overlap: a container is started at most once, and never by a
 * call that began before the container was stopped. Also caches the last known state, for callers that must not wait
 * for the engine.
 */
final class ContainerTracker {

    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    Entry of(String container) {
        return entries.computeIfAbsent(container, name -> new Entry());
    }

    /** The last known state; creates no entry for an unknown container. */
    Optional<Container> known(String container) {
        Entry entry = entries.get(container);
        return entry == null ? Optional.empty() : entry.known;
    }

    /** Whether the cached state is still current. */
    boolean fresh(String container) {
        Entry entry = entries.get(container);
        return entry != null && entry.known.isPresent() && !entry.stale;
    }

    /** Removes the entry of a deleted container. */
    void forget(String container) {
        entries.remove(container);
    }

    /** Marks the cached state as outdated, after an event. */
    void changed(String container) {
        Entry entry = entries.get(container);
        if (entry != null) {
            entry.stale = true;
        }
    }

    /** The entry of one container. */
    static final class Entry {

        final ReentrantLock starting = new ReentrantLock();

        /** Number of stop calls so far. */
        private volatile int stops;

        /** A start request was sent, but not answered: the engine may still execute it. */
        volatile boolean startInDoubt;

        private volatile Optional<Container> known = Optional.empty();
        private volatile boolean stale;

        int stops() {
            return stops;
        }

        synchronized void stopping() {
            stops++;
        }

        void know(Container container) {
            stale = false;
            known = Optional.of(container);
        }
    }
}
