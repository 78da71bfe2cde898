package io.osmia.executor.shared.engine;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Wakes threads that wait for an event of a container. They then ask the engine for the current state themselves, so
 * lost, duplicate or late events do no harm.
 */
public final class ContainerEvents {

    private final Map<String, Set<Listener>> listeners = new ConcurrentHashMap<>();

    /** Registers a listener; it notices all events from now on. */
    public Listener listen(String container) {
        Listener listener = new Listener(container);
        listeners.compute(container, (name, listening) -> {
            Set<Listener> all = listening == null ? ConcurrentHashMap.newKeySet() : listening;
            all.add(listener);
            return all;
        });
        return listener;
    }

    public void wake(String container) {
        listeners.getOrDefault(container, Set.of()).forEach(listener -> listener.pending.release());
    }

    public void wakeAll() {
        listeners.keySet().forEach(this::wake);
    }

    /** The containers that have listeners. */
    public Set<String> listenedTo() {
        return Set.copyOf(listeners.keySet());
    }

    /** A listener for one container. */
    public final class Listener implements AutoCloseable {

        private final String container;
        private final Semaphore pending = new Semaphore(0);

        private Listener(String container) {
            this.container = container;
        }

        /** Waits for an event since the last call, at most for this time. */
        public void await(Duration bound) throws InterruptedException {
            if (pending.tryAcquire(Math.max(1, bound.toMillis()), TimeUnit.MILLISECONDS)) {
                pending.drainPermits();
            }
        }

        @Override
        public void close() {
            listeners.computeIfPresent(container, (name, listening) -> {
                listening.remove(this);
                return listening.isEmpty() ? null : listening;
            });
        }
    }
}
