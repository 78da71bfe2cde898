package io.osmia.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;

/** A histogram of durations since the start of the node. Thread-safe. */
final class DurationHistogram {

    /** Upper bounds in seconds: Prometheus's default buckets, which SwarmKit uses too. */
    private static final double[] BOUNDS =
            {0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, Double.POSITIVE_INFINITY};

    private final String name;
    private final String help;

    /* Guarded by this. */
    private final long[] counts = new long[BOUNDS.length];
    private double sum;

    DurationHistogram(String name, String help) {
        this.name = name;
        this.help = help;
    }

    synchronized void add(double seconds) {
        int bucket = 0;
        while (seconds > BOUNDS[bucket]) {
            bucket++;
        }
        counts[bucket]++;
        sum += seconds;
    }

    synchronized MetricSnapshot snapshot() {
        return HistogramSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(BOUNDS, counts))
                        .sum(sum)
                        .build())
                .build();
    }
}
