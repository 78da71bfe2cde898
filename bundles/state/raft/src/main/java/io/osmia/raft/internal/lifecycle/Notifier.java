package io.osmia.raft.internal.lifecycle;

import io.osmia.roles.Registration;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the listeners of leadership and membership on a thread of its own, so that slow listeners do not delay raft.
 */
public final class Notifier {

    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);

    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("raft-leadership").daemon().factory());
    private final List<Consumer<OptionalLong>> leadership = new CopyOnWriteArrayList<>();
    private final List<Runnable> membership = new CopyOnWriteArrayList<>();
    private final List<Runnable> removal = new CopyOnWriteArrayList<>();

    /* Only accessed by the notifier's thread. */
    private OptionalLong told = OptionalLong.empty();
    private boolean removed;

    /** The listener is told at once whether this manager leads, then of each change. */
    public AutoCloseable onLeadership(Consumer<OptionalLong> listener) {
        run(() -> {
            leadership.add(listener);
            tell(() -> listener.accept(told));
        });
        return () -> leadership.remove(listener);
    }

    public Registration onMembership(Runnable listener) {
        membership.add(listener);
        return () -> membership.remove(listener);
    }

    /** The listener is told once that this manager was removed; at once when that has already happened. */
    public Registration onRemoved(Runnable listener) {
        run(() -> {
            if (removed) {
                tell(listener);
            } else {
                removal.add(listener);
            }
        });
        return () -> removal.remove(listener);
    }

    void removed() {
        run(() -> {
            removed = true;
            removal.forEach(Notifier::tell);
            removal.clear();
        });
    }

    /**
     * Tells listeners the new term, or empty when this manager no longer leads. Between two terms they are always told empty.
     */
    void leadership(OptionalLong term) {
        run(() -> {
            if (term.isPresent() && told.isPresent()) {
                tellAll(OptionalLong.empty());
            }
            if (!term.equals(told)) {
                tellAll(term);
            }
        });
    }

    private void tellAll(OptionalLong term) {
        told = term;
        leadership.forEach(l -> tell(() -> l.accept(term)));
    }

    public void membership() {
        run(() -> membership.forEach(Notifier::tell));
    }

    private void run(Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("raft: closed, listeners are no longer called");
        }
    }

    /** A listener that throws must not keep the others from being called. */
    private static void tell(Runnable listener) {
        try {
            listener.run();
        } catch (RuntimeException e) {
            LOG.error("raft: a leadership listener failed", e);
        }
    }

    /** Waits until listeners have been told everything up to now. */
    public void close(Duration atMost) {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(atMost.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("raft: a leadership listener did not finish within {} s; continuing without waiting for it",
                        atMost.toSeconds());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
