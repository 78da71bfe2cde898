package io.osmia.dispatcher.internal.usage;

import io.osmia.model.TaskFacts;
import io.osmia.roles.RouteTraffic;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.By;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.HttpRoute;
import io.osmia.wire.osmia.ListRouteTrafficResponse;
import io.osmia.wire.osmia.ProxyCounters;
import io.osmia.wire.osmia.RequestCounts;
import io.osmia.wire.osmia.UsageQuery;
import io.osmia.wire.osmia.UsageReport;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Asks the nodes for the counters of their proxies.
 *
 * @param nodes sends a query to the node with this id
 */
record RouteRecorder(Store store, RouteHistory history,
        BiFunction<String, UsageQuery.Builder, CompletableFuture<UsageReport>> nodes) {

    /** Each round waits this long, so that a silent node does not stretch a reading. */
    static final Duration TIME_LIMIT = Duration.ofSeconds(2);
    private static final int LISTED_READINGS = 30;

    void record() throws InterruptedException {
        View view = store.view();
        List<Service> services = view.find(Table.SERVICES, By.ALL);
        List<HttpRoute> routes = services.stream().flatMap(RouteRecorder::routes).toList();
        List<Task> proxies = routes.isEmpty() ? List.of()
                : services.stream()
                        .filter(service -> service.getSpec().getAnnotations().containsLabels(HttpRoute.PROXY_LABEL))
                        .flatMap(proxy -> view.find(Table.TASKS, By.service(proxy.getId())).stream())
                        .filter(TaskFacts::isRunning).toList();
        Map<String, CompletableFuture<UsageReport>> reports = new HashMap<>();
        proxies.forEach(task -> reports.put(task.getId(),
                nodes.apply(task.getNodeId(), UsageQuery.newBuilder().addProxyTaskIds(task.getId()))));
        if (!reports.isEmpty()) {
            Thread.sleep(TIME_LIMIT);
        }
        Map<String, ProxyCounters> answers = new HashMap<>();
        reports.forEach((id, report) -> {
            if (report.getNow(UsageReport.getDefaultInstance()).getProxiesMap()
                    .get(id) instanceof ProxyCounters counters) {
                answers.put(id, counters);
            }
        });
        history.add(routes, reports.keySet(), answers);
    }

    /** @param serviceId empty for all services of the view */
    ListRouteTrafficResponse list(View visible, String serviceId) {
        ListRouteTrafficResponse.Builder listed = ListRouteTrafficResponse.newBuilder();
        Stream<Service> services = serviceId.isEmpty() ? visible.find(Table.SERVICES, By.ALL).stream()
                : Stream.ofNullable(visible.get(Table.SERVICES, serviceId));
        services.flatMap(RouteRecorder::routes).forEach(route -> {
            List<RequestCounts> readings = history.readings(route.address());
            if (!readings.isEmpty()) {
                listed.putRoutes(route.address(), RouteTraffic.sum(readings, LISTED_READINGS));
            }
        });
        return listed.build();
    }

    private static Stream<HttpRoute> routes(Service service) {
        return Stream.of(ServiceSettings.ROUTE, ServiceSettings.PREVIEW_ROUTE)
                .flatMap(setting -> setting.find(service.getSpec()).orElse(List.of()).stream());
    }
}
