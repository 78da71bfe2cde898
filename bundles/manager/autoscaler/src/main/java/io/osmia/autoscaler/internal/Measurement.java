package io.osmia.autoscaler.internal;

import io.osmia.api.scaling.Reading;
import io.osmia.settings.Autoscale;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** The reading of one metric of a service, with its target. */
public record Measurement(Autoscale.Target target, String unit, Reading reading) {

    /** Keeps rounding errors of the load from adding a replica. */
    private static final double EPSILON = 1e-9;

    /** The replicas that this metric asks for, before the bounds (rule 3.11.3). */
    long replicas(Probe probe) {
        long present = probe.replicas();
        double needed = reading.load() / target.perTask();
        if (Math.abs(needed - (double) present) <= (double) present * probe.settings().tolerance()) {
            return present;
        }
        long wanted = (long) Math.ceil(needed - EPSILON);
        // Tasks above their target may be at their limit, so the true load may need the replicas that are not up.
        boolean mayShrink = reading.isComplete() && average(probe) <= target.perTask();
        // While all tasks fail their probe, no load reaches them.
        boolean isOutage = probe.serving() == 0 && !probe.running().isEmpty();
        return mayShrink && !isOutage ? wanted : Math.max(wanted, present);
    }

    private double average(Probe probe) {
        return reading.load() / Math.max(1, probe.serving());
    }

    /** The average of a task and its target, such as {@code cpu 112 % of 70 %}, and the gap of the reading. */
    String text(Probe probe) {
        String figures = target.metric() + " " + amount(average(probe)) + " of " + amount(target.perTask());
        if (reading.isComplete()) {
            return figures;
        }
        return (reading.load() > 0 ? figures + " or more" : target.metric() + " is missing") + " (" + reading.gap()
                + ")";
    }

    private String amount(double value) {
        BigDecimal number = BigDecimal.valueOf(value);
        BigDecimal rounded = value >= 10 ? number.setScale(0, RoundingMode.HALF_UP) : number.round(new MathContext(2));
        return (rounded.stripTrailingZeros().toPlainString() + " " + unit).strip();
    }
}
