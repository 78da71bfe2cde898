package io.osmia.addon.routes;

import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Records;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A part of the leader's findings, which viewers may read. One record could not hold them all, and a change writes only its part.
 *
 * @param routes by host and path
 * @param localRoot the certificate of the {@link LocalCa}
 */
record RouteStatus(int part, Map<String, Row> routes, String localRoot) {

    private static final int PARTS = 32;

    /** Both may be empty. */
    record Row(String certificateEnd, String problem) {}

    static Records<RouteStatus> in(OsmiaClient client) {
        return new Records<>(client, "routes.status", RouteStatus.class, false);
    }

    static List<RouteStatus> split(Map<String, Row> rows, String localRoot) {
        List<RouteStatus> parts =
                IntStream.range(0, PARTS).mapToObj(part -> new RouteStatus(part, new TreeMap<>(), localRoot)).toList();
        rows.forEach((address, row) -> parts.get(Math.floorMod(address.hashCode(), PARTS)).routes().put(address, row));
        return parts;
    }

    /** The keys are stored, so they must not change. */
    String key() {
        return part == 0 ? "" : Integer.toString(part);
    }
}
