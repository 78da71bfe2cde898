package io.osmia.deployments.internal;

import io.osmia.roles.RouteTraffic;
import io.osmia.wire.osmia.RequestCounts;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Compares the share of errors in the newest readings of some routes with an earlier one (rule 3.18.11).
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
        return now.getErrors() - share(before) * now.getRequests();
    }

    /** For people. */
    String text(int length) {
        RequestCounts now = RouteTraffic.sum(readings, length);
        return now.getErrors() + " of " + now.getRequests() + " requests in "
                + Lines.of(RouteTraffic.PERIOD.multipliedBy(length))
                + " got a 5xx answer" + (before.getRequests() == 0 ? ""
                        : ", against " + before.getErrors() + " of " + before.getRequests() + " before");
    }

    private static long answered(RequestCounts counts) {
        return counts.getRequests() - counts.getErrors();
    }

    /** Whether half of the requests or more have failed. */
    static boolean areMostly(RequestCounts counts) {
        return share(counts) >= 0.5;
    }

    private static double share(RequestCounts counts) {
        return (double) counts.getErrors() / Math.max(1, counts.getRequests());
    }
}
