package io.osmia.deployments.internal;

import io.osmia.availability.TaskConditions;
import io.osmia.model.Ownership;
import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.TaskStates;
import io.osmia.roles.RouteTraffic;
import io.osmia.settings.OneShots;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.HttpRoute;
import io.osmia.wire.osmia.RequestCounts;
import io.osmia.wire.osmia.RouteTrial;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Judges a change of a service by the errors that its visitors get (rule 3.18.11), in one state of the store. */
record RouteTrials(DeploymentParts parts, View view) {

    /** In readings. The long ones are for routes with few requests. */
    private static final List<Integer> WINDOWS = List.of(6, 12, 24);
    private static final int BEFORE = 30;
    /** The shorter times before a change in which errors may have begun, or an outage may have ended. */
    private static final List<Integer> JUST_BEFORE = List.of(12, 6, 3, 1);
    private static final int FEWEST_NEW_ERRORS = 3;
    /** How long after a crash the clients of a service may still fail. */
    private static final Duration AFTER_CRASH = Duration.ofMinutes(1);

    sealed interface Verdict {}

    /** @param counts for people */
    record Risen(String counts) implements Verdict {}

    /** @param isOpen whether errors have risen, but not yet for long enough */
    record None(boolean isOpen) implements Verdict {}

    static List<HttpRoute> routes(ServiceSpec spec) {
        return ServiceSettings.ROUTE.find(spec).orElse(List.of());
    }

    /**
     * Call it when the service is about to change. A version that is still on trial is no measure.
     *
     * @param former the spec that serves until then
     * @return empty if errors will say nothing about the change
     */
    Optional<RouteTrial> begin(ServiceSpec former, ServiceSpec next) {
        List<HttpRoute> routes = routes(former);
        if (routes.isEmpty() || routes(next).isEmpty()) {
            return Optional.empty();
        }
        return unfinished(former).or(() -> {
            List<RequestCounts> readings = parts.traffic().readings(routes);
            List<String> troubled = troubled(next);
            // The errors of an outage that has a known cause say nothing about the former version.
            return !troubled.isEmpty() && ErrorRise.areMostly(RouteTraffic.sum(readings, 1))
                    ? Optional.of(RouteTrial.getDefaultInstance())
                    : measure(readings).map(trial -> trial.addAllTroubledBefore(troubled).build());
        });
    }

    private Optional<RouteTrial> unfinished(ServiceSpec spec) {
        return DeploymentRecords.ofStack(view, Ownership.stack(spec.getAnnotations())).stream()
                .filter(earlier -> !earlier.getDeployment().hasEnded())
                .flatMap(earlier -> earlier.getServicesList().stream())
                .filter(progress -> progress.hasRoutes() && progress.getName().equals(spec.getAnnotations().getName()))
                .findFirst().map(progress -> progress.getRoutes().toBuilder().clearUnexplained().build());
    }

    /** Empty if errors have begun in the last reading, so that their share is still unknown. */
    private static Optional<RouteTrial.Builder> measure(List<RequestCounts> all) {
        List<RequestCounts> readings = all.stream().dropWhile(reading -> reading.getRequests() == 0).toList();
        long mostEarlier = readings.reversed().stream().skip(1).mapToLong(RequestCounts::getErrors).max().orElse(0);
        if (RouteTraffic.sum(readings, 1).getErrors() >= Math.max(FEWEST_NEW_ERRORS, 2 * mostEarlier + 1)) {
            return Optional.empty();
        }
        int length = Math.min(BEFORE, readings.size());
        for (int shorter : JUST_BEFORE) {
            RequestCounts recent = RouteTraffic.sum(readings, shorter);
            RequestCounts longer = RouteTraffic.sum(readings, length);
            boolean haveBegun =
                    recent.getErrors() >= FEWEST_NEW_ERRORS && new ErrorRise(longer, readings).isHigher(recent);
            if (haveBegun
                    || (ErrorRise.areMostly(longer) && recent.getRequests() > 0 && !ErrorRise.areMostly(recent))) {
                length = shorter;
            }
        }
        return Optional.of(RouteTrial.newBuilder().setBefore(RouteTraffic.sum(readings, length)).setReadings(length));
    }

    /**
     * Advances the timer of the trial.
     *
     * @param passed milliseconds since the last call
     */
    Verdict judge(ServiceSpec spec, RouteTrial.Builder trial, long passed) {
        List<RequestCounts> readings = parts.traffic().readings(routes(spec));
        ErrorRise rise = new ErrorRise(trial.getBefore(), readings);
        boolean isHigher = rise.isHigher(RouteTraffic.sum(readings, WINDOWS.getFirst()));
        boolean isExplained = isHigher && !trial.getTroubledBeforeList().containsAll(troubled(spec));
        trial.setUnexplained(isExplained ? 0 : trial.getUnexplained() + passed);
        // The oldest reading may have requests from before that time.
        long counted = Math.min(readings.size(), trial.getUnexplained() / RouteTraffic.PERIOD.toMillis() - 1);
        for (int length : WINDOWS) {
            if (length <= counted && rise.lasts(length) && rise.costsAnswers(length, trial.getReadings())) {
                return new Risen(rise.text(length));
            }
        }
        return new None(isHigher && counted < WINDOWS.getLast());
    }

    /** The names of those that are down or crash, among the service and all that it may need. */
    List<String> troubled(ServiceSpec spec) {
        return StackFaults.around(view, Ownership.stack(spec.getAnnotations()),
                Specs.withDependencies(view, List.of(spec.getAnnotations().getName()))).stream()
                .filter(this::isTroubled).map(service -> service.getSpec().getAnnotations().getName()).toList();
    }

    /** A worker that exits with 0 and is started again is not down in between. */
    private boolean isTroubled(Service service) {
        List<Task> tasks = view.find(Table.TASKS, By.service(service.getId()));
        Instant recently = parts.access().clock().now().minus(AFTER_CRASH);
        boolean isDown = tasks.stream().anyMatch(TaskFacts::isWanted)
                && tasks.stream()
                        .noneMatch(task -> TaskConditions.of(view, task).isUp() || OneShots.hasSucceeded(task));
        return isDown
                || tasks.stream()
                        .anyMatch(task -> TaskStates.failsUpdate(task) && TaskStates.reported(task).isAfter(recently));
    }
}
