package io.osmia.agent.internal.hosting;

import io.osmia.api.executor.ExecutorDescription;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Decides which executors may offer to run any image. Thread-safe. */
final class EngineChoice {

    /** With this label an executor names another kind that serves the same engine better. */
    static final String YIELDS_TO = "osmia.yields-to";

    /** Executors connect in any order, so the preferred one gets this long to become available. */
    static final Duration WAIT = Duration.ofSeconds(20);

    private final LongSupplier nanos;
    private final Map<String, Long> awaitedSince = new ConcurrentHashMap<>();
    private volatile String selected = "";

    EngineChoice(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** @param kind empty for any */
    void select(String kind) {
        selected = kind;
    }

    /** @param proven the kinds that have worked on this node */
    boolean allows(ExecutorDescription executor, Set<String> proven) {
        if (!selected.isEmpty()) {
            return selected.equals(executor.kind());
        }
        String preferred = executor.labels().get(YIELDS_TO);
        if (preferred == null) {
            return true;
        }
        long now = nanos.getAsLong();
        return !proven.contains(preferred) && now - awaitedSince.computeIfAbsent(preferred, _ -> now) >= WAIT.toNanos();
    }
}
