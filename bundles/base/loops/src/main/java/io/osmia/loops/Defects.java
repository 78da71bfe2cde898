package io.osmia.loops;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The parts of a component that do not work while the node runs on. They become the problem {@code node-degraded}. As with
 * {@link LoopFailures}, the list belongs to the process.
 *
 * <p>Viewers read the texts, and each change of them is a write to the cluster's state. So a text names the part and its effect, and
 * leaves messages of exceptions and values of settings to the log. Thread-safe.
 */
public final class Defects {

    private record Key(Defects owner, String subject) {}

    private static final Map<Key, String> OPEN = new ConcurrentHashMap<>();
    private static final Recurrences RECURRING = new Recurrences(RunningTime::nanos);

    public static Optional<String> summary() {
        return Stream.concat(OPEN.values().stream(), RECURRING.lasting().stream()).distinct().sorted()
                .reduce((some, next) -> some + "; " + next);
    }

    /**
     * Reports one failure of work that is retried. It counts once the failures have gone on for half a minute, and ends when they stop.
     *
     * @param pause the time until the next attempt
     */
    public static void recurs(String text, Duration pause) {
        RECURRING.add(text, pause);
    }

    /** Reports a defect that counts at once, and until {@link #end} or {@link #clear}. */
    public void begin(String subject, String text) {
        OPEN.put(new Key(this, subject), text);
    }

    public void end(String subject) {
        OPEN.remove(new Key(this, subject));
    }

    /** The component has to call this when it stops. */
    public void clear() {
        OPEN.keySet().removeIf(key -> key.owner() == this);
    }
}
