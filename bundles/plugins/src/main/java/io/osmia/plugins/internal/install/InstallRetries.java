package io.osmia.plugins.internal.install;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * When jars are tried again that were refused because their time ran out: on a busy machine the next attempt may do. The pauses
 * grow. For one thread at a time.
 */
final class InstallRetries {

    private static final Duration FIRST = Duration.ofSeconds(10);
    private static final Duration LONGEST = Duration.ofMinutes(5);

    /** Each attempt takes an executor that works out of use for seconds, so it ends some time. */
    private static final int IN_PLACE_OF_ANOTHER = 5;

    private final LongSupplier nanos;
    private final Map<Path, Next> next = new HashMap<>();

    /** @param nanos measures; as {@link System#nanoTime} */
    InstallRetries(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** @param taken whether it is being tried, or need not be */
    private record Next(long at, Duration pause, int attempt, boolean taken) {}

    /**
     * Its time ran out.
     *
     * @param replaces whether it was to come in place of one that works
     * @return after how long it is tried again; null when it is not
     */
    @Nullable
    Duration late(Path file, boolean replaces) {
        @Nullable Next former = next.get(file);
        int attempt = former == null ? 1 : former.attempt() + 1;
        if (replaces && attempt > IN_PLACE_OF_ANOTHER) {
            next.remove(file);
            return null;
        }
        Duration doubled = former == null ? FIRST : former.pause().multipliedBy(2);
        Duration pause = doubled.compareTo(LONGEST) > 0 ? LONGEST : doubled;
        next.put(file, new Next(nanos.getAsLong() + pause.toNanos(), pause, attempt, false));
        return pause;
    }

    /** It is active, or was refused for another reason. */
    void forget(Path file) {
        next.remove(file);
    }

    /** Takes those whose pause is over: each is due once, until it is late again. */
    List<Path> takeDue() {
        long now = nanos.getAsLong();
        List<Path> due = next.entrySet().stream()
                .filter(one -> !one.getValue().taken() && now - one.getValue().at() >= 0)
                .map(Map.Entry::getKey)
                .toList();
        due.forEach(file -> next.computeIfPresent(
                file, (any, one) -> new Next(one.at(), one.pause(), one.attempt(), true)));
        return due;
    }
}
