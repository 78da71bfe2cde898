package io.osmia.roles;

import io.osmia.wire.osmia.RequestCounts;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The requests that the proxy has answered since the election of this leader. Registered on the leader. */
public interface RouteTraffic {

    /** The time between two readings of the counters. */
    Duration PERIOD = Duration.ofSeconds(10);

    int KEPT_READINGS = 60;

    /** For each of the last readings, the oldest first, the new requests of the route with this address. Empty if no proxy has counters. */
    List<RequestCounts> readings(String address);

    /** All requests of each route, by its address. */
    Map<String, RequestCounts> totals();

    static RequestCounts add(RequestCounts one, RequestCounts other) {
        return RequestCounts.newBuilder().setRequests(one.getRequests() + other.getRequests())
                .setErrors(one.getErrors() + other.getErrors()).setAbandoned(one.getAbandoned() + other.getAbandoned())
                .setSeconds(one.getSeconds() + other.getSeconds())
                .build();
    }

    /** The sum of the newest readings, or of all if there are fewer. */
    static RequestCounts sum(List<RequestCounts> readings, int newest) {
        return readings.reversed().stream().limit(newest).reduce(RequestCounts.getDefaultInstance(), RouteTraffic::add);
    }
}
