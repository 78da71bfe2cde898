package io.osmia.deployments.internal;

import io.osmia.roles.RouteTraffic;
import io.osmia.wire.osmia.RequestCounts;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Compares the share of errors in the newest readings of a route with an earlier one (rule 3.18.11). A request whose
 * client has given up is an error too, since a version may hang.
 *
 * @param readings the oldest first
 */
record ErrorRise(RequestCounts before, List<RequestCounts> readings) {

    private static final int FEWEST_REQUESTS = 20;
    private static final int FEWEST_ERRORS = 10;
    /** By how much the share of errors has to rise. */
    private static final double STEP = 0.05;
    /** A rise has to exceed chance by this many standard deviations. */
    private static final int DEVIATIONS = 3;
    private static final int PARTS = 3;

    /** Whether the rise is certain in that many readings, and shows in each third of them. A burst does not last. */
    boolean lasts(int length) {
        RequestCounts now = RouteTraffic.sum(readings, length);
        return readings.size() >= length && now.getRequests() >= FEWEST_REQUESTS && extraErrors(now) >= FEWEST_ERRORS
                && share(now) - share(before) >= DEVIATIONS * deviation(now)
                && IntStream.range(0, PARTS).allMatch(part -> isHigher(RouteTraffic
                        .sum(readings.subList(0, readings.size() - part * length / PARTS), length / PARTS)));
    }

    boolean isHigher(RequestCounts now) {
        return share(now) - share(before) >= STEP;
    }

    /**
     * Whether the errors in that many readings have taken the place of good answers. Those of a new crawler come on top of them.
     *
     * @param lengthBefore the number of readings in the earlier counts
     */
    boolean costsAnswers(int length, int lengthBefore) {
        RequestCounts now = RouteTraffic.sum(readings, length);
        double scale = (double) length / Math.max(1, lengthBefore);
        double expected = answered(before) * scale;
        double lost = expected - answered(now);
        return answered(now) == 0
                || (lost >= Math.min(extraErrors(now), expected) / 2 && lost > 2 * Math.sqrt(expected * (1 + scale)));
    }

    /** Of the difference between the shares, if both had the same cause. */
    private double deviation(RequestCounts now) {
        double both = share(RouteTraffic.add(before, now));
        return before.getRequests() == 0 ? 0
                : Math.sqrt(both * (1 - both) * (1.0 / before.getRequests() + 1.0 / now.getRequests()));
    }

    private double extraErrors(RequestCounts now) {
        return failed(now) - share(before) * now.getRequests();
    }

    /** For people. */
    String text(String address, int length) {
        RequestCounts now = RouteTraffic.sum(readings, length);
        return failed(now) + " of " + now.getRequests() + " requests for " + address + " in "
                + Lines.of(RouteTraffic.PERIOD.multipliedBy(length))
                + (now.getAbandoned() > 0 ? " got a 5xx answer or none" : " got a 5xx answer")
                + (before.getRequests() == 0 ? ""
                        : ", against " + failed(before) + " of " + before.getRequests() + " before");
    }

    static long failed(RequestCounts counts) {
        return counts.getErrors() + counts.getAbandoned();
    }

    private static long answered(RequestCounts counts) {
        return counts.getRequests() - failed(counts);
    }

    /** Whether half of the requests got a 5xx answer, or none a good one. Clients of long polls often leave on purpose. */
    static boolean areMostly(RequestCounts counts) {
        return counts.getRequests() > 0 && (2 * counts.getErrors() >= counts.getRequests() || answered(counts) == 0);
    }

    private static double share(RequestCounts counts) {
        return (double) failed(counts) / Math.max(1, counts.getRequests());
    }
}
