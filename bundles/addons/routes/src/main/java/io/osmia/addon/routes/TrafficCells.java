package io.osmia.addon.routes;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.osmia.ListRouteTrafficRequest;
import io.osmia.wire.osmia.RequestCounts;
import io.osmia.wire.osmia.StatisticsGrpc;
import java.util.Map;

/** The recent requests of each route for {@code route ls}, by its address. A cell is empty if the proxy has no counters. */
record TrafficCells(Map<String, RequestCounts> routes) {

    static TrafficCells read(OsmiaClient client) {
        try {
            return new TrafficCells(StatisticsGrpc.newBlockingStub(client.channel())
                    .listRouteTraffic(ListRouteTrafficRequest.getDefaultInstance()).getRoutesMap());
        } catch (StatusRuntimeException e) {
            // There is no leader, or it has yet to be upgraded.
            if (e.getStatus().getCode() == Status.Code.UNAVAILABLE
                    || e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return new TrafficCells(Map.of());
            }
            throw e;
        }
    }

    String requests(String address) {
        return routes.get(address) instanceof RequestCounts counts ? Long.toString(counts.getRequests()) : "";
    }

    String errors(String address) {
        return routes.get(address) instanceof RequestCounts counts ? Long.toString(counts.getErrors()) : "";
    }

    /** The mean. */
    String latency(String address) {
        return routes.get(address) instanceof RequestCounts counts && counts.getRequests() > 0
                ? Math.round(1000 * counts.getSeconds() / counts.getRequests()) + " ms"
                : "";
    }
}
