package io.osmia.metrics;

import io.osmia.roles.LogTimings;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.osgi.service.component.annotations.Component;

/** How long commits and snapshots took on this manager, and how many acknowledgements it has withheld. */
@Component(service = {LogTimings.class, LogDelays.class})
public final class LogDelays implements LogTimings {

    private static final double NANOS = 1e9;

    private final DurationHistogram commits = new DurationHistogram(
            "swarm_raft_transaction_latency_seconds", "Time until a log entry is committed, on the leader");
    private final DurationHistogram snapshots =
            new DurationHistogram("swarm_raft_snapshot_latency_seconds", "Time until a snapshot is on disk");

    private final LongAdder falseAcknowledgements = new LongAdder();

    @Override
    public void falseAcknowledgement() {
        falseAcknowledgements.increment();
    }

    @Override
    public void committed(Duration time) {
        commits.add(time.toNanos() / NANOS);
    }

    @Override
    public void snapshotTaken(Duration time) {
        snapshots.add(time.toNanos() / NANOS);
    }

    List<MetricSnapshot> snapshot() {
        return List.of(commits.snapshot(), snapshots.snapshot(), CounterSnapshot.builder()
                .name("osmia_raft_false_acknowledgements")
                .help("Acknowledgements of log entries that were not on disk, and were not sent")
                .dataPoint(CounterDataPointSnapshot.builder().value(falseAcknowledgements.doubleValue()).build())
                .build());
    }
}
