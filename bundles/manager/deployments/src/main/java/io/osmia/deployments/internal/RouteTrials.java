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
import io.osmia.wire.osmia.RouteMeasure;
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
        return routes(former).isEmpty() || routes(next).isEmpty() ? Optional.empty()
                : unfinished(former).or(() -> Optional.of(measure(former, next)));
    }

    private RouteTrial measure(ServiceSpec former, ServiceSpec next) {
        // The errors of an outage that has a known cause say nothing about the former version.
        boolean isOutage = routes(former).stream()
                .anyMatch(route -> ErrorRise.areMostly(RouteTraffic.sum(readings(route), 1)))
                && !troubled(next).isEmpty();
        RouteTrial.Builder trial = RouteTrial.newBuilder();
        for (HttpRoute route : routes(next)) {
            measure(isOutage ? List.of() : readings(route))
                    .ifPresent(one -> trial.addRoutes(one.setAddress(route.address())));
        }
        return trial.addAllTroubledBefore(isOutage ? List.of() : troubled(next)).build();
    }

    private List<RequestCounts> readings(HttpRoute route) {
        return parts.traffic().readings(route.address());
    }

    private Optional<RouteTrial> unfinished(ServiceSpec spec) {
        return DeploymentRecords.ofStack(view, Ownership.stack(spec.getAnnotations())).stream()
                .filter(earlier -> !earlier.getDeployment().hasEnded())
                .flatMap(earlier -> earlier.getServicesList().stream())
                .filter(progress -> progress.hasRoutes() && progress.getName().equals(spec.getAnnotations().getName()))
                .findFirst().map(progress -> progress.getRoutes().toBuilder().clearUnexplained().build());
    }

    /** Empty if errors have begun in the last reading, so that their share is still unknown. */
    private static Optional<RouteMeasure.Builder> measure(List<RequestCounts> all) {
        List<RequestCounts> readings = all.stream().dropWhile(reading -> reading.getRequests() == 0).toList();
        long mostEarlier = readings.reversed().stream().skip(1).mapToLong(ErrorRise::failed).max().orElse(0);
        if (ErrorRise.failed(RouteTraffic.sum(readings, 1)) >= Math.max(FEWEST_NEW_ERRORS, 2 * mostEarlier + 1)) {
            return Optional.empty();
        }
        int length = Math.min(BEFORE, readings.size());
        for (int shorter : JUST_BEFORE) {
            RequestCounts recent = RouteTraffic.sum(readings, shorter);
            RequestCounts longer = RouteTraffic.sum(readings, length);
            boolean haveBegun =
                    ErrorRise.failed(recent) >= FEWEST_NEW_ERRORS && new ErrorRise(longer, readings).isHigher(recent);
            if (haveBegun
                    || (ErrorRise.areMostly(longer) && recent.getRequests() > 0 && !ErrorRise.areMostly(recent))) {
                length = shorter;
            }
        }
        RequestCounts before = RouteTraffic.sum(readings, length);
        return Optional.of(RouteMeasure.newBuilder().setRequests(before.getRequests())
                .setFailed(ErrorRise.failed(before)).setReadings(length));
    }

    /**
     * Advances the timer of the trial.
     *
     * @param passed milliseconds since the last call
     */
    Verdict judge(ServiceSpec spec, RouteTrial.Builder trial, long passed) {
        List<RouteMeasure> risen = trial.getRoutesList().stream()
                .filter(route -> rise(route).isHigher(RouteTraffic.sum(rise(route).readings(), WINDOWS.getFirst())))
                .toList();
        boolean isExplained = !risen.isEmpty() && !trial.getTroubledBeforeList().containsAll(troubled(spec));
        trial.setUnexplained(isExplained ? 0 : trial.getUnexplained() + passed);
        boolean isOpen = false;
        for (RouteMeasure route : risen) {
            ErrorRise rise = rise(route);
            // The oldest reading may have requests from before that time.
            long counted =
                    Math.min(rise.readings().size(), trial.getUnexplained() / RouteTraffic.PERIOD.toMillis() - 1);
            for (int length : WINDOWS) {
                if (length <= counted && rise.lasts(length) && rise.costsAnswers(length, route.getReadings())) {
                    return new Risen(rise.text(route.getAddress(), length));
                }
            }
            isOpen |= counted < WINDOWS.getLast();
        }
        return new None(isOpen);
    }

    private ErrorRise rise(RouteMeasure route) {
        return new ErrorRise(
                RequestCounts.newBuilder().setRequests(route.getRequests()).setErrors(route.getFailed()).build(),
                parts.traffic().readings(route.getAddress()));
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
                        .anyMatch(task -> TaskStates.failsUpdate(task) && TaskFacts.reported(task).isAfter(recently));
    }
}
