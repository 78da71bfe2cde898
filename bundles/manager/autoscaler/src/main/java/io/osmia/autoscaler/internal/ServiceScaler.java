package io.osmia.autoscaler.internal;

import io.osmia.availability.TaskConditions;
import io.osmia.model.GoDuration;
import io.osmia.model.TaskFacts;
import io.osmia.model.TaskRole;
import io.osmia.settings.Autoscale;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides on the replicas of one service (rules 3.11.3 and 3.11.4). It is discarded, together with its waits, when the
 * spec changes or an update begins or ends.
 */
final class ServiceScaler {

    static final String UNMEASURED = "waiting for a measurement";

    /**
     * The measurements in a row that asked for a change in the same direction.
     *
     * @param replicas the smallest change among them
     * @param reason the figures of that measurement
     */
    private record Trend(Instant since, long replicas, String reason) {}

    private final Service service;
    private final Autoscale settings;
    private Instant due;
    private @Nullable Probe open;
    private Set<String> lastServing = Set.of();
    private @Nullable Trend trend;

    /** Read by other threads. */
    private volatile String state;

    ServiceScaler(Service service, Autoscale settings, Instant now) {
        this.service = service;
        this.settings = settings;
        this.due = nextPeriod(now);
        this.state = Rescale.isUpdating(service) ? "scaling is paused until the update has finished" : UNMEASURED;
    }

    /** Services with the same period are due together, so each node gets one query for all of them. */
    private Instant nextPeriod(Instant now) {
        long period = settings.period().toMillis();
        return Instant.ofEpochMilli((Math.floorDiv(now.toEpochMilli(), period) + 1) * period);
    }

    /** Whether the decisions so far also hold for this version of the service. */
    boolean fits(Service newer) {
        return service.getSpec().equals(newer.getSpec()) && Rescale.isUpdating(service) == Rescale.isUpdating(newer);
    }

    /** The time of the next probe; empty during a measurement or an update. */
    Optional<Instant> due() {
        return open != null || Rescale.isUpdating(service) ? Optional.empty() : Optional.of(due);
    }

    Probe probe(View view, Instant now) {
        StagedUpdate staged = RecordKind.STAGED_UPDATE.get(view, service.getId());
        List<Task> tasks = view.find(Table.TASKS, By.service(service.getId())).stream()
                .filter(task -> TaskRole.of(staged, task).getsTraffic())
                .filter(task -> TaskFacts.isWanted(task) && !task.getNodeId().isEmpty())
                .toList();
        Set<String> serving = tasks.stream().filter(task -> TaskConditions.of(view, task).isUp()).map(Task::getId)
                .collect(Collectors.toSet());
        Probe probe = new Probe(service, settings, tasks, serving.size(), !serving.equals(lastServing));
        open = probe;
        lastServing = serving;
        due = nextPeriod(now);
        return probe;
    }

    /** The change that the measurements call for. Those of a probe by a former scaler are ignored. */
    Optional<Rescale> measured(Probe probe, List<Measurement> measurements) {
        if (!probe.equals(open)) {
            return Optional.empty();
        }
        open = null;
        Measurement highest = Collections.max(measurements, Comparator.comparingLong(each -> each.replicas(probe)));
        long wanted = settings.clamp(highest.replicas(probe));
        String figures = measurements.stream().map(each -> each.text(probe)).collect(Collectors.joining(", "));
        state = figures;
        if (wanted == probe.replicas()) {
            trend = null;
            return Optional.empty();
        }
        // Counted in whole periods, so that the duration of a measurement does not add one to the wait.
        Instant period = due.minus(settings.period());
        Trend followed = follow(new Trend(period, wanted, highest.text(probe)), probe.replicas());
        trend = followed;
        Duration left = Duration.between(period,
                followed.since().plus(wanted > probe.replicas() ? settings.up() : settings.down()));
        if (left.isPositive()) {
            state = figures + "; " + followed.replicas() + " replicas in " + GoDuration.format(Times.of(left))
                    + " if the load stays";
            return Optional.empty();
        }
        return Optional.of(new Rescale(service, followed.replicas(), followed.reason()));
    }

    private Trend follow(Trend latest, long present) {
        Trend former = trend;
        if (former == null || (former.replicas() > present) != (latest.replicas() > present)) {
            return latest;
        }
        return Math.abs(former.replicas() - present) < Math.abs(latest.replicas() - present)
                ? former
                : new Trend(former.since(), latest.replicas(), latest.reason());
    }

    String state() {
        return state;
    }
}
