package io.osmia.dispatcher.internal.usage;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.HttpRoute;
import io.osmia.wire.osmia.ProxyCounters;
import io.osmia.wire.osmia.RequestCounts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RouteHistoryTest {

    private static final List<HttpRoute> ROUTES = HttpRoute.parse("shop.example.org:80");

    private final RouteHistory history = new RouteHistory();

    @Test
    void countsEachRequestOnce() {
        read(Map.of("a", counters(1000), "b", counters(500)));
        read(Map.of("a", counters(1010)));
        read(Map.of("a", counters(1011), "b", counters(520)));
        read(Map.of("a", counters(4), "b", counters(520)));

        assertThat(history.readings("shop.example.org")).map(RequestCounts::getRequests).containsExactly(0L, 10L, 21L,
                4L);
        assertThat(history.totals().values()).map(RequestCounts::getRequests).containsExactly(35L);
    }

    @Test
    void knowsNothingWithoutCounters() {
        read(Map.of());

        assertThat(history.readings("shop.example.org")).isEmpty();
    }

    private void read(Map<String, ProxyCounters> answers) {
        history.add(ROUTES, Set.of("a", "b"), answers);
    }

    private static ProxyCounters counters(long requests) {
        return ProxyCounters.newBuilder()
                .putRouters(ROUTES.getFirst().routerName(), RequestCounts.newBuilder().setRequests(requests).build())
                .build();
    }
}
