package io.osmia.store.loop;

import org.jspecify.annotations.Nullable;

/**
 * Avoids repeated log messages for a lasting problem, such as a full disk: it is logged when it begins or its reason
 * changes, and counted in between. Not thread-safe.
 */
public final class Trouble {

    private @Nullable String reason;
    private long times;

    /** Records an occurrence; true when it should be logged. */
    public boolean begins(String why) {
        times++;
        boolean changed = !why.equals(reason);
        reason = why;
        return changed;
    }

    /** Records the end of the problem. Returns the number of occurrences, 0 when there was no problem. */
    public long ends() {
        long met = times;
        reason = null;
        times = 0;
        return met;
    }
}
