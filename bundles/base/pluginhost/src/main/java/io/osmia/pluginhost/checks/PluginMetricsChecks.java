package io.osmia.pluginhost.checks;

import io.osmia.api.metrics.Metric;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks one answer of {@link io.osmia.api.metrics.PluginMetrics}. */
public final class PluginMetricsChecks {

    public static final Duration TIME_LIMIT = Duration.ofSeconds(1);

    private static final int MOST_METRICS = 10_000;

    private PluginMetricsChecks() {}

    /** Prometheus rejects a whole page that has a series twice. */
    public static Optional<Flaw> all(List<Metric> metrics) {
        if (metrics.size() > MOST_METRICS) {
            return Flaw.of("it has more than " + MOST_METRICS + " metrics");
        }
        Map<String, Metric.Type> types = new HashMap<>();
        Set<List<?>> series = new HashSet<>();
        for (Metric metric : metrics) {
            if (types.computeIfAbsent(metric.name(), _ -> metric.type()) != metric.type()) {
                return Flaw.of("metric " + metric.name() + " has two types");
            }
            if (!series.add(List.of(metric.name(), metric.labels()))) {
                return Flaw.of("metric " + metric.name() + " occurs twice with the same labels");
            }
        }
        return Optional.empty();
    }
}
