package io.osmia.metrics;

import io.osmia.wire.osmia.RequestCounts;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The requests of each route, on all proxies together. */
final class RouteMetrics {

    private RouteMetrics() {}

    static List<MetricSnapshot> of(Map<String, RequestCounts> routes) {
        return List.of(
                counter("osmia_route_requests", "Requests for a route", routes,
                        counts -> (double) counts.getRequests()),
                counter("osmia_route_errors", "Requests for a route that got a 5xx answer", routes,
                        counts -> (double) counts.getErrors()),
                counter("osmia_route_request_seconds", "Time in which a route has answered its requests", routes,
                        RequestCounts::getSeconds));
    }

    private static MetricSnapshot counter(String name, String help, Map<String, RequestCounts> routes,
            ToDoubleFunction<RequestCounts> value) {
        CounterSnapshot.Builder counter = CounterSnapshot.builder().name(name).help(help);
        routes.forEach((route, counts) -> counter.dataPoint(CounterDataPointSnapshot.builder()
                .labels(Labels.of("route", route)).value(Math.max(0, value.applyAsDouble(counts))).build()));
        return counter.build();
    }
}
