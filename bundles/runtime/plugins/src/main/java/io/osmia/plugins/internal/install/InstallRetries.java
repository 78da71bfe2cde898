package io.osmia.plugins.internal.install;

import io.osmia.transport.Backoff;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Schedules retries of installations that timed out or met a full disk, with growing pauses.
 * Used by one thread at a time.
 */
final class InstallRetries {

    private static final Duration FIRST = Duration.ofSeconds(10);
    private static final Duration LONGEST = Duration.ofMinutes(5);

    /** Most attempts to replace a working plugin, because each may suspend an executor for seconds. */
    private static final int IN_PLACE_OF_ANOTHER = 5;

    private final LongSupplier nanos;
    private final Map<Path, Next> next = new HashMap<>();

    /** @param nanos a monotonic clock, such as {@link System#nanoTime} */
    InstallRetries(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** @param taken whether {@link #takeDue} has already returned this retry */
    private record Next(long at, int attempt, boolean taken) {}

    /**
     * Records that the installation of a jar has failed for now.
     *
     * @param replaces whether the jar would replace a working plugin
     * @return the pause before the retry; null when there is none
     */
    @Nullable
    Duration failed(Path file, boolean replaces) {
        @Nullable Next former = next.get(file);
        int attempt = former == null ? 1 : former.attempt() + 1;
        if (replaces && attempt > IN_PLACE_OF_ANOTHER) {
            next.remove(file);
            return null;
        }
        Duration pause = Backoff.doubling(FIRST, attempt, LONGEST);
        next.put(file, new Next(nanos.getAsLong() + pause.toNanos(), attempt, false));
        return pause;
    }

    /** Cancels the retries of a jar that is active, or was refused for another reason. */
    void forget(Path file) {
        next.remove(file);
    }

    /** Returns the jars whose pause is over, each only once for each failure. */
    List<Path> takeDue() {
        long now = nanos.getAsLong();
        List<Path> due = next.entrySet().stream()
                .filter(one -> !one.getValue().taken() && now - one.getValue().at() >= 0)
                .map(Map.Entry::getKey)
                .toList();
        due.forEach(file -> next.computeIfPresent(
                file, (any, one) -> new Next(one.at(), one.attempt(), true)));
        return due;
    }
}
