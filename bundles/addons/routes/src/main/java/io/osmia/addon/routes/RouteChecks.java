package io.osmia.addon.routes;

import io.osmia.wire.HttpRoute;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Repeats the {@link Probes} of each route in the background. One thread calls it. */
final class RouteChecks implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofMinutes(10);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    /** Traefik reads labels every 15 s. */
    private static final Duration AFTER_CHANGE = Duration.ofSeconds(20);

    /** @param next nano time */
    private record Result(Object input, String finding, long next) {

        Result(Object input, String finding, Duration pause) {
            this(input, finding, System.nanoTime() + pause.toNanos());
        }
    }

    private final Map<HttpRoute, Result> results = new ConcurrentHashMap<>();
    private final ExecutorService threads =
            Executors.newFixedThreadPool(4, Thread.ofVirtual().name("routes-check").factory());

    /**
     * The last finding; starts the check if it is due. After a change of the input, the check waits until the proxy can know it.
     *
     * @param isStarting asked after a failed check, which then gives no new finding
     */
    String finding(HttpRoute route, Object input, Supplier<Optional<String>> check, BooleanSupplier isStarting) {
        Result last = results.merge(route, new Result(input, "", AFTER_CHANGE),
                (known, _) -> known.input().equals(input) ? known : new Result(input, known.finding(), AFTER_CHANGE));
        if (System.nanoTime() - last.next() > 0) {
            Result started = new Result(input, last.finding(), INTERVAL);
            results.put(route, started);
            threads.execute(() -> {
                String finding = check.get().orElse("");
                Result failed = new Result(input, last.finding(), AFTER_FAILURE);
                results.replace(route, started, finding.isEmpty() ? new Result(input, "", INTERVAL) : failed);
                if (!finding.isEmpty() && !isStarting.getAsBoolean()) {
                    results.replace(route, failed, new Result(input, finding, AFTER_FAILURE));
                }
            });
        }
        return last.finding();
    }

    void retain(Set<HttpRoute> routes) {
        results.keySet().retainAll(routes);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
