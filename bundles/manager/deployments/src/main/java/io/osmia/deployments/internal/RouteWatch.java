package io.osmia.deployments.internal;

import io.osmia.api.notification.Problem;
import io.osmia.roles.RouteTraffic;
import io.osmia.settings.StagingLabels;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.HttpRoute;
import io.osmia.wire.osmia.RequestCounts;
import io.osmia.wire.osmia.RouteTrial;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows the errors of all routes: it fails a canary that raises them, and reports a lasting rise (rule 3.18.12). For one thread. */
final class RouteWatch {

    /** Problem: for three minutes, far more requests for a route have failed than before, or half of them have. */
    private static final String ROUTE_ERRORS = "route-errors";
    /** In readings. A deployment gets its verdict sooner, so that a bad version sends one alert. */
    private static final List<Integer> WINDOWS = List.of(18, 30);
    private static final int FEWEST_BEFORE = 20;

    /** A spec of a service, and since when neither a change nor another failure has explained its errors. */
    private record Version(long spec, Instant since) {}

    /** It keeps the counts from before its errors, which would otherwise become the measure. */
    private record Alarm(String address, RequestCounts before, Problem problem) {

        boolean lasts(List<RequestCounts> readings) {
            RequestCounts recent = RouteTraffic.sum(readings, WINDOWS.getFirst());
            return ErrorRise.areMostly(recent)
                    || (before.getRequests() >= FEWEST_BEFORE && new ErrorRise(before, readings).isHigher(recent));
        }
    }

    private final DeploymentParts parts;
    // All three by the id of a service.
    private final SortedMap<String, Version> routed = new TreeMap<>();
    private final Map<String, RouteTrial.Builder> canaries = new HashMap<>();
    private final SortedMap<String, Alarm> alarms = new TreeMap<>();
    private Instant next = Instant.MIN;

    RouteWatch(DeploymentParts parts) {
        this.parts = parts;
    }

    void start(View view, Instant now) {
        next = now;
        List.copyOf(routed.keySet()).forEach(id -> serviceChanged(view, id, now));
        view.find(Table.SERVICES, By.ALL).forEach(service -> serviceChanged(view, service.getId(), now));
    }

    void serviceChanged(View view, String id, Instant now) {
        if (!(view.get(Table.SERVICES, id) instanceof Service service)
                || RouteTrials.routes(service.getSpec()).isEmpty()) {
            routed.remove(id);
            canaries.remove(id);
            alarms.remove(id);
            return;
        }
        ServiceSpec spec = service.getSpec();
        if (routed.get(id) instanceof Version known && known.spec() == Specs.fingerprint(spec)) {
            return;
        }
        routed.put(id, new Version(Specs.fingerprint(spec), now));
        canaries.remove(id);
        if (StagingLabels.canaries(spec) > 0 && !StagingLabels.isBlueGreen(spec)) {
            new RouteTrials(parts, view).begin(service.getPreviousSpec(), spec)
                    .ifPresent(trial -> canaries.put(id, trial.toBuilder()));
        }
    }

    void tick(Instant now) {
        if (now.isBefore(next)) {
            return;
        }
        next = now.plus(RouteTraffic.PERIOD);
        View view = parts.view();
        routed.replaceAll((id, version) -> view.get(Table.SERVICES, id) instanceof Service service
                && version.spec() == Specs.fingerprint(service.getSpec()) ? follow(view, service, version, now)
                        : version);
    }

    private Version follow(View view, Service service, Version version, Instant now) {
        judgeCanary(view, service);
        if (alarms.get(service.getId()) instanceof Alarm raised
                && raised.lasts(parts.traffic().readings(raised.address()))) {
            return version;
        }
        alarms.remove(service.getId());
        List<String> failing =
                RouteTrials.routes(service.getSpec()).stream().map(HttpRoute::address).filter(this::hasErrors).toList();
        if (!failing.isEmpty() && !new RouteTrials(parts, view).troubled(service.getSpec()).isEmpty()) {
            return new Version(version.spec(), now); // the problem of that service tells more
        }
        long age = Duration.between(version.since(), now).dividedBy(RouteTraffic.PERIOD);
        failing.stream().flatMap(address -> alarm(service, address, age).stream()).findFirst()
                .ifPresent(alarm -> alarms.put(service.getId(), alarm));
        return version;
    }

    private boolean hasErrors(String address) {
        List<RequestCounts> readings = parts.traffic().readings(address);
        return new ErrorRise(RequestCounts.getDefaultInstance(), readings).isHigher(RouteTraffic.sum(readings, 1));
    }

    private void judgeCanary(View view, Service service) {
        if (StagingLabels.awaitsPromotion(service) && canaries.get(service.getId()) instanceof RouteTrial.Builder trial
                && new RouteTrials(parts, view).judge(service.getSpec(), trial,
                        RouteTraffic.PERIOD.toMillis()) instanceof RouteTrials.Risen(String counts)) {
            parts.write(parts.tasks(view, service).failUpdate(UpdateCode.PLAIN_UPDATE, counts)::apply);
        }
    }

    /** @param age the number of readings whose errors count */
    private Optional<Alarm> alarm(Service service, String address, long age) {
        List<RequestCounts> readings = parts.traffic().readings(address);
        for (int length : WINDOWS) {
            RequestCounts before =
                    RouteTraffic.sum(readings.subList(0, Math.max(0, readings.size() - length)), readings.size());
            ErrorRise rise = new ErrorRise(before, readings);
            boolean hasRisen = before.getRequests() >= FEWEST_BEFORE && rise.lasts(length);
            boolean isOutage = ErrorRise.areMostly(RouteTraffic.sum(readings, length))
                    && new ErrorRise(RequestCounts.getDefaultInstance(), readings).lasts(length);
            if (length <= age && (hasRisen || isOutage)) {
                return Optional.of(new Alarm(address, before, problem(service, rise.text(address, length))));
            }
        }
        return Optional.empty();
    }

    private static Problem problem(Service service, String counts) {
        String name = service.getSpec().getAnnotations().getName();
        return Problem.warning(ROUTE_ERRORS, "service", service.getId(), name, counts + ".")
                .afterFailureOf(name).next("Check the service's logs. If a new version is the cause, roll it back.",
                        "osmia service logs " + name);
    }

    Stream<Problem> problems() {
        return alarms.values().stream().map(Alarm::problem);
    }

    @Nullable
    Instant deadline() {
        return routed.isEmpty() ? null : next;
    }
}
