package io.osmia.containment;

import java.io.Serial;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the plugin calls of one attempt, so that the waiting thread can abandon the attempt while it is inside a
 * plugin. An abandoned attempt throws as soon as the plugin returns, so it never again touches state that it shared
 * with the waiter.
 */
public final class CallTracker {

    private static final long ABANDONED = -1;

    /** Even between calls, odd during a call; no value occurs twice. */
    private final AtomicLong step = new AtomicLong();

    /** The plugin being called. It is written before {@code step} and read after it, so it need not be volatile. */
    private @Nullable InstalledPlugin<?> called;

    /** Ends an attempt that was abandoned. */
    private static final class Abandoned extends RuntimeException {

        @Serial
        private static final long serialVersionUID = 1L;

        Abandoned() {
            super("the attempt was abandoned");
        }
    }

    /** Calls into the plugin. */
    public <R extends @Nullable Object> R call(InstalledPlugin<?> plugin, Supplier<R> call) {
        enter(plugin);
        try {
            return call.get();
        } finally {
            leave();
        }
    }

    /** Marks the start of a call into the plugin. */
    public void enter(InstalledPlugin<?> plugin) {
        called = plugin;
        advance();
    }

    /** Marks the end of the call; belongs into a finally block. */
    public void leave() {
        advance();
    }

    private void advance() {
        long now = step.get();
        if (now == ABANDONED || !step.compareAndSet(now, now + 1)) {
            throw new Abandoned();
        }
    }

    /** A number that changes whenever a call starts or ends. */
    long step() {
        return step.get();
    }

    /** Abandons the attempt if it is still in the call that had this step. Returns the blocking plugin, or null. */
    @Nullable
    InstalledPlugin<?> cut(long since) {
        boolean inside = since % 2 == 1;
        return inside && step.compareAndSet(since, ABANDONED) ? called : null;
    }
}
