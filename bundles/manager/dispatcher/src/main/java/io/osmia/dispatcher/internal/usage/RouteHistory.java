package io.osmia.dispatcher.internal.usage;

import io.osmia.roles.RouteTraffic;
import io.osmia.wire.HttpRoute;
import io.osmia.wire.osmia.ProxyCounters;
import io.osmia.wire.osmia.RequestCounts;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Turns the counters of the proxies into the requests of each route between two readings. Thread-safe. */
final class RouteHistory implements RouteTraffic {

    /** By the id of a proxy's task. */
    private final Map<String, ProxyCounters> last = new HashMap<>();
    /** The oldest first; each by the address of a route. */
    private final Deque<Map<String, RequestCounts>> readings = new ArrayDeque<>();
    private final Map<String, RequestCounts> totals = new HashMap<>();

    /**
     * @param proxies the ids of the tasks that were asked
     * @param answers a proxy that is silent adds its requests to a later reading
     */
    synchronized void add(List<HttpRoute> routes, Set<String> proxies, Map<String, ProxyCounters> answers) {
        Map<String, RequestCounts> reading = new HashMap<>();
        Map<String, String> addresses = new HashMap<>();
        for (HttpRoute route : routes) {
            String router = route.routerName();
            addresses.put(router, route.address());
            addresses.put(router + HttpRoute.FORWARDED_ROUTER, route.address());
        }
        answers.forEach((proxy, counters) -> {
            // The first answer of a proxy may have the requests of months.
            if (last.put(proxy, counters) instanceof ProxyCounters before) {
                counters.getRoutersMap().forEach((router, counts) -> {
                    RequestCounts added =
                            since(before.getRoutersOrDefault(router, RequestCounts.getDefaultInstance()), counts);
                    if (addresses.get(router) instanceof String address && added.getRequests() > 0) {
                        reading.merge(address, added, RouteTraffic::add);
                    }
                });
            }
        });
        last.keySet().retainAll(proxies);
        totals.keySet().retainAll(Set.copyOf(addresses.values()));
        reading.forEach((address, added) -> totals.merge(address, added, RouteTraffic::add));
        if (last.isEmpty()) {
            readings.clear();
        } else {
            readings.add(reading);
        }
        if (readings.size() > KEPT_READINGS) {
            readings.removeFirst();
        }
    }

    /** A counter that has fallen has begun again. */
    private static RequestCounts since(RequestCounts before, RequestCounts now) {
        long requests = now.getRequests() - before.getRequests();
        long errors = now.getErrors() - before.getErrors();
        long abandoned = now.getAbandoned() - before.getAbandoned();
        return errors < 0 || abandoned < 0 || errors + abandoned > requests ? now
                : RequestCounts.newBuilder().setRequests(requests).setErrors(errors).setAbandoned(abandoned)
                        .setSeconds(Math.max(0, now.getSeconds() - before.getSeconds())).build();
    }

    @Override
    public synchronized List<RequestCounts> readings(String address) {
        return readings.stream().map(reading -> reading.getOrDefault(address, RequestCounts.getDefaultInstance()))
                .toList();
    }

    @Override
    public synchronized Map<String, RequestCounts> totals() {
        return Map.copyOf(totals);
    }
}
