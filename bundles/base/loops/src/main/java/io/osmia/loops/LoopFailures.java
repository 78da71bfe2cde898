package io.osmia.loops;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the consecutive failures of one loop, on its thread. The list of failing loops belongs to the process, so that a loop
 * needs no service to report itself; embedded nodes in one JVM share it.
 */
public final class LoopFailures {

    static final int LASTING = 5;

    private static final Map<LoopFailures, String> FAILING = new ConcurrentHashMap<>();

    private final String name;
    private long count;

    public LoopFailures(String name) {
        this.name = name;
    }

    /** Names the loops that keep failing. Viewers read this text, so it has the classes of the exceptions without their messages. */
    public static Optional<String> summary() {
        return FAILING.values().stream().distinct().sorted().reduce((some, next) -> some + ", " + next)
                .map(loops -> "work inside the node keeps failing: " + loops);
    }

    /** Returns the number of failures since the last {@link #clear}. */
    public long add(Throwable failure) {
        if (++count == LASTING) {
            FAILING.put(this, name + " (" + failure.getClass().getSimpleName() + ")");
        }
        return count;
    }

    /** The loop works again, or has ended. */
    public void clear() {
        count = 0;
        FAILING.remove(this);
    }
}
