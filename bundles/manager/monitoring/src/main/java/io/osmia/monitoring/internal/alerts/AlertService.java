package io.osmia.monitoring.internal.alerts;

import io.grpc.BindableService;
import io.grpc.Status;
import io.osmia.api.notification.DeliveryException;
import io.osmia.api.notification.Problem;
import io.osmia.control.Refusal;
import io.osmia.control.UnaryService;
import io.osmia.model.Ownership;
import io.osmia.monitoring.internal.LiveOverview;
import io.osmia.monitoring.internal.ProblemMessages;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.BackupOrigin;
import io.osmia.store.By;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.StoredAlerts;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.teams.TeamScope;
import io.osmia.transport.Caller;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.AcknowledgeProblemRequest;
import io.osmia.wire.osmia.Acknowledgement;
import io.osmia.wire.osmia.Alert;
import io.osmia.wire.osmia.AlertStatus;
import io.osmia.wire.osmia.AlertsGrpc;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.ListAlertsResponse;
import io.osmia.wire.osmia.ListProblemsResponse;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.Alerts}, on the leader. */
@Component(service = BindableService.class)
public final class AlertService extends UnaryService {

    private static final int MOST_ALERTS = 32;
    private static final int MOST_BYTES = 64 << 10;
    private static final Duration LONGEST = Duration.ofDays(365);

    private final long term;
    private final Store store;
    private final Clock clock;
    private final Ids ids;
    private final LiveOverview overview;
    private final Couriers couriers;

    @Activate
    public AlertService(@Reference Leadership leadership, @Reference Store store, @Reference Clock clock,
            @Reference Ids ids,
            @Reference LiveOverview overview, @Reference Couriers couriers) {
        super(AlertsGrpc.getServiceDescriptor());
        this.term = leadership.term();
        this.store = store;
        this.clock = clock;
        this.ids = ids;
        this.overview = overview;
        this.couriers = couriers;
        serve(AlertsGrpc.getAcknowledgeProblemMethod(), this::acknowledge);
        serve(AlertsGrpc.getAddAlertMethod(), request -> add(request.getSpec()));
        serve(AlertsGrpc.getListAlertsMethod(),
                _ -> ListAlertsResponse.newBuilder().addAllAlerts(all().map(this::status).toList()).build());
        serve(AlertsGrpc.getTestAlertMethod(), request -> test(request.getName()));
        serve(AlertsGrpc.getRemoveAlertMethod(), request -> remove(request.getName()));
    }

    private ListProblemsResponse acknowledge(AcknowledgeProblemRequest request) {
        Acknowledgement.Builder note = Acknowledgement.newBuilder()
                .setBy(Caller.current().isClient() ? Caller.current().nodeId() : "administrator");
        if (request.hasDuration()) {
            note.setUntil(Times.of(clock.now().plus(checked("the duration", request.getDuration()))));
        }
        List<Concern> changed = overview.problems(TeamScope.of(store.view(), Caller.currentRole())).stream()
                .filter(problem -> isNamed(problem, request.getName()))
                .map(problem -> problem.toBuilder()
                        .setSince(problem.hasSince() ? problem.getSince() : Times.of(clock.now())))
                .map(problem -> (request.getUndo() ? problem.clearAcknowledgement() : problem.setAcknowledgement(note))
                        .build())
                .toList();
        if (changed.isEmpty()) {
            throw notFound("problem", request.getName());
        }
        for (StoreException refusal : store.batch(term,
                changed.stream()
                        .<Consumer<Tx>>map(problem -> tx -> ProblemMessages.STORED.put(tx, problem.getKey(), problem))
                        .toList())) {
            if (refusal != null) {
                throw refusal;
            }
        }
        return LiveOverview.listOf(changed).build();
    }

    /** The key of a cause also names its effects, because people see them as one problem. */
    private static boolean isNamed(Concern problem, String name) {
        return List.of(problem.getKey(), problem.getName(), problem.getCode()).contains(name)
                || (!name.isEmpty() && problem.getCausedBy().equals(name));
    }

    private AlertStatus add(Alert alert) {
        Refusal.raise(Refusal.when(!alert.getName().matches("[a-z][a-z0-9-]{0,56}"),
                "the name of an alert has up to 57 lower-case letters, digits and hyphens, and begins with a letter"));
        Refusal.raise(Refusal.when(alert.getSerializedSize() > MOST_BYTES,
                "address and options of an alert have at most 64 KiB"));
        Set<String> stacks = store.view().find(Table.SERVICES, By.ALL).stream()
                .map(service -> Ownership.stack(service.getSpec().getAnnotations())).collect(Collectors.toSet());
        // A mistyped name would silence the stack.
        alert.getStacksList().stream().filter(stack -> stack.isEmpty() || !stacks.contains(stack)).findFirst()
                .ifPresent(stack -> {
                    throw notFound("stack", stack);
                });
        checked("the waiting time", alert.getWait());
        checked("the time between pings", alert.getPing());
        try {
            couriers.notifiers().check(alert);
        } catch (DeliveryException e) {
            throw Refusal.invalid("alert " + alert.getName() + ": " + e.getMessage()).exception();
        }
        String id = ids.next();
        return status(store.update(term, tx -> {
            Collection<Alert> others = StoredAlerts.all(tx).values();
            if (others.stream().anyMatch(other -> other.getName().equals(alert.getName()))) {
                throw Refusal
                        .exists("alert " + alert.getName() + " already exists; remove it first, or choose"
                                + " another name")
                        .exception();
            }
            Refusal.raise(Refusal.when(others.size() >= MOST_ALERTS,
                    "a cluster has at most " + MOST_ALERTS + " alerts; remove one"));
            StoredAlerts.create(tx, id, alert);
            return alert;
        }));
    }

    private static Duration checked(String what, com.google.protobuf.Duration given) {
        Duration time = Times.of(given);
        Refusal.raise(Refusal.when(time.isNegative() || time.compareTo(LONGEST) > 0,
                what + " has to be between 0 and a year"));
        return time;
    }

    private AlertStatus test(String name) {
        if (BackupOrigin.isRehearsal(store.view())) {
            throw Refusal.precondition("this cluster was restored with --rehearsal, so it sends no alerts").exception();
        }
        Alert alert =
                all().filter(one -> one.getName().equals(name)).findFirst().orElseThrow(() -> notFound("alert", name));
        List<Concern> test =
                List.of(ProblemMessages
                        .of(Problem.warning("test", "alert", "", name, "This is a test; nothing is wrong."))
                        .toBuilder().setSince(Times.of(clock.now())).build());
        try {
            couriers.notifiers().send(alert, new Outbox.News(test, List.of(), List.of(), List.of()), List.of());
            couriers.notifiers().send(alert, new Outbox.News(List.of(), test, List.of(), List.of()), List.of());
        } catch (DeliveryException e) {
            throw Refusal.precondition("alert " + name + ": " + e.getMessage()).exception();
        }
        return status(alert);
    }

    private AlertStatus remove(String name) {
        return status(store.update(term, tx -> {
            Map.Entry<String, Alert> found = StoredAlerts.all(tx).entrySet().stream()
                    .filter(one -> one.getValue().getName().equals(name)).findFirst()
                    .orElseThrow(() -> notFound("alert", name));
            tx.delete(Table.SECRETS, found.getKey());
            return found.getValue();
        }));
    }

    private Stream<Alert> all() {
        return Stream
                .concat(StoredAlerts.all(store.view()).values().stream(), couriers.notifiers().ownAlerts().stream())
                .sorted(Comparator.comparing(Alert::getName));
    }

    private AlertStatus status(Alert alert) {
        return AlertStatus.newBuilder().setAlert(alert.toBuilder().clearAddress().clearOptions())
                .setOnlyPings(alert.getOptionsOrDefault("preset", "").equals("ping"))
                .setHost(host(alert.getAddress())).setError(couriers.error(alert)).build();
    }

    private static String host(String address) {
        try {
            return Objects.requireNonNullElse(new URI(address).getHost(), "");
        } catch (URISyntaxException noUrl) {
            return "";
        }
    }

    private static RuntimeException notFound(String kind, String name) {
        return new Refusal(Status.Code.NOT_FOUND, kind + " " + name + " not found; 'osmia " + kind + " ls' lists them")
                .exception();
    }
}
