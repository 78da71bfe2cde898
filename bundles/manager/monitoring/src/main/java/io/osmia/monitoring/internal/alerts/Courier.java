package io.osmia.monitoring.internal.alerts;

import io.osmia.api.notification.DeliveryException;
import io.osmia.api.notification.Notification;
import io.osmia.api.notification.Problem;
import io.osmia.monitoring.internal.EventQueue;
import io.osmia.monitoring.internal.ProblemMessages;
import io.osmia.monitoring.internal.ProblemRules;
import io.osmia.roles.Clock;
import io.osmia.roles.loops.Ticker;
import io.osmia.store.Store;
import io.osmia.transport.Backoff;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Alert;
import io.osmia.wire.osmia.Concern;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Sends one receiver its news, events and pings, with growing pauses after failures. One thread calls {@link #tick}. */
final class Courier implements AutoCloseable {

    /** Problem: three deliveries of an alert in a row have failed. */
    private static final String ALERT_FAILING = "alert-failing";

    /** The shortest waiting time, because each deployment has problems for a moment. */
    private static final Duration MOMENT = Duration.ofSeconds(2);

    /** The shortest waiting time for a missing leader. */
    private static final Duration ELECTION = Duration.ofSeconds(10);

    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);
    private static final Duration LONGEST_REQUESTED_PAUSE = Duration.ofHours(1);
    private static final int FAILURES_OF_A_PROBLEM = 3;

    /** Makes one attempt. */
    interface Sender {
        void send(Alert alert, Outbox.News news, List<Notification.Event> events) throws DeliveryException;
    }

    /**
     * The knowledge of a manager that leads.
     *
     * @param stalled such a leader cannot record its messages, and must not tell a monitor that it is alive
     */
    record Leading(long term, List<Concern> problems, boolean stalled) {}

    private record Term(long number, Outbox outbox, OutboxRecords records) {}

    private final String id;
    private final Alert alert;
    private final Store store;
    private final Clock clock;
    private final Sender sender;
    private final @Nullable EventQueue events;

    /** For the problem of a missing or stalled leader, which cannot be recorded. */
    private final Outbox local;
    private @Nullable Term term;

    private Instant attempted = Instant.EPOCH;
    private Duration pause = Duration.ZERO;
    private final AtomicInteger failures = new AtomicInteger();
    private volatile String error = "";

    Courier(String id, Alert alert, Store store, Clock clock, Sender sender) {
        this.id = id;
        this.alert = alert;
        this.store = store;
        this.clock = clock;
        this.sender = sender;
        events = alert.getEvents() ? new EventQueue(store, this::wants) : null;
        local = new Outbox(waitAtLeast(ELECTION), false, Map.of());
    }

    private Duration waitAtLeast(Duration shortest) {
        return Collections.max(List.of(shortest, Times.of(alert.getWait())));
    }

    /**
     * @param leading null unless this manager leads
     * @param own the problems that this manager tells by itself
     */
    void tick(@Nullable Leading leading, List<Concern> own) {
        Outbox.News news = local.news(own, clock.now());
        if (!news.isEmpty() && send(news, List.of())) {
            local.delivered(news);
        }
        List<Notification.Event> happened = events == null ? List.of() : events.read(clock.now());
        if (leading == null) {
            clearEvents();
        } else {
            lead(leading, happened);
        }
    }

    private void lead(Leading leading, List<Notification.Event> happened) {
        if (term == null || term.number() != leading.term()) {
            OutboxRecords records = new OutboxRecords(store, leading.term(), id);
            term = new Term(leading.term(), new Outbox(waitAtLeast(MOMENT), alert.getCriticalOnly(), records.saved()),
                    records);
        }
        Term current = term;
        // A receiver that is back need not hear that it was away, and the local outbox tells of a stall.
        Outbox.News news = current.outbox().news(
                leading.problems().stream().filter(problem -> !problem.getId().equals(id) && wants(problem))
                        .filter(problem -> !problem.getCode().equals(ProblemRules.LEADER_STALLED)).toList(),
                clock.now());
        boolean pings = isPingDue() && !leading.stalled();
        if ((!news.isEmpty() || !happened.isEmpty() || pings) && send(news, happened)) {
            current.outbox().delivered(news);
            clearEvents();
        }
        if (news.isEmpty() && happened.isEmpty() && !isPingDue() && local.state().isEmpty()) {
            recovered(); // nothing is left of what has failed
        }
        if (!leading.stalled()) {
            current.records().save(current.outbox().state());
        }
    }

    private boolean wants(Concern problem) {
        return alert.getStacksCount() == 0 || wants(ProblemMessages.stack(store.view(), problem));
    }

    /** @param stack empty for what belongs to no stack */
    private boolean wants(String stack) {
        return alert.getStacksCount() == 0 || stack.isEmpty() || alert.getStacksList().contains(stack);
    }

    private boolean isPingDue() {
        Duration ping = Times.of(alert.getPing());
        return ping.isPositive() && (failures.get() > 0 || Ticker.hasPassed(ping, attempted, clock.now()));
    }

    private void clearEvents() {
        if (events != null) {
            events.clear();
        }
    }

    private boolean send(Outbox.News news, List<Notification.Event> happened) {
        if (!Ticker.hasPassed(pause, attempted, clock.now())) {
            return false;
        }
        try {
            sender.send(alert, news, happened);
            pause = Duration.ZERO;
            recovered();
            return true;
        } catch (DeliveryException e) {
            error = String.valueOf(e.getMessage());
            if (failures.incrementAndGet() == 1) {
                LoggerFactory.getLogger(Courier.class).warn("alert {}: {}; it is tried again", alert.getName(), error);
            }
            pause = Duration.ofSeconds(Math.clamp(e.retryAfter().toSeconds(),
                    Math.max(1, Backoff.next(pause, LONGEST_PAUSE).toSeconds()),
                    LONGEST_REQUESTED_PAUSE.toSeconds()));
            return false;
        } finally {
            attempted = clock.now();
        }
    }

    private void recovered() {
        failures.set(0);
        error = "";
    }

    /** Why the last attempt has failed; else empty. */
    String error() {
        return error;
    }

    /** @param known whether the problem is listed already, perhaps by a former leader */
    Optional<Problem> problem(boolean known) {
        return failures.get() < (known ? 1 : FAILURES_OF_A_PROBLEM) ? Optional.empty()
                : Optional.of(Problem
                        .warning(ALERT_FAILING, "alert", id, alert.getName(), "Alerts cannot be delivered: " + error)
                        .next("Check the receiver; undelivered messages are kept and retried.",
                                "osmia alert test " + alert.getName()));
    }

    @Override
    public void close() {
        if (events != null) {
            events.close();
        }
    }
}
