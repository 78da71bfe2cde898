package io.osmia.dispatcher.internal;

import io.grpc.Status;
import io.osmia.model.NodeRestart;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.swarmkit.NodeDescription;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that have a session with this leader, and the time at which each counts as DOWN without another heartbeat
 * (rules 6.3 to 6.6). Independent of store and streams; times and session ids are arguments.
 */
final class NodeStates {

    /** A node that has missed too many heartbeats, with the message for its DOWN status. */
    record Silent(String nodeId, String message) {}

    static final Status NOT_REGISTERED =
            RefusalCode.NO_SESSION.on(Status.NOT_FOUND.withDescription("node not registered"));
    private static final Status INVALID = Status.INVALID_ARGUMENT.withDescription("session invalid");

    /** From this number of nodes on, their return to a new leader can delay heartbeats. */
    private static final int LARGE_CLUSTER = 100;

    /** The time to return to a new leader grows by a second for each this many nodes. */
    private static final int NODES_PER_SECOND = 100;

    private static final class Entry {
        /** Null for a node that had its session with a former leader and has not returned yet. */
        @Nullable
        String sessionId;

        Instant registered = Instant.EPOCH;
        int attempts;
        /** Whether its next registration is part of a large cluster's return to a new leader. */
        boolean inWave;

        /** Whether it has asked for the time to restart, and has not got it yet. */
        boolean restarts;
    }

    private final Timing timing;
    private final Map<String, Entry> nodes = new HashMap<>();
    private final HeartbeatTimers timers = new HeartbeatTimers();
    private PeriodChooser periods;
    /** No node is DOWN before this time. */
    private Instant waveEnd = Instant.MIN;

    NodeStates(Timing timing, PeriodChooser periods) {
        this.timing = timing;
        this.periods = periods;
    }

    /** Sets the heartbeat periods; running timers keep their deadline (rule 6.2.3). */
    void use(PeriodChooser chooser) {
        periods = chooser;
    }

    PeriodChooser periods() {
        return periods;
    }

    /**
     * Adds a node that had its session with a former leader (rule 6.2.2). All nodes begin their TLS handshakes at once, so their
     * number adds to the time until the first ones return.
     */
    void unknown(String nodeId, int clusterSize, Instant now) {
        Entry entry = new Entry();
        entry.inWave = clusterSize >= LARGE_CLUSTER;
        nodes.put(nodeId, entry);
        timers.arm(nodeId, now.plus(periods.pick().multipliedBy(timing.graceUnknown()))
                .plusSeconds(clusterSize / NODES_PER_SECOND));
    }

    /** Counts an attempt to register. Returns the refusal when there were too many recently. */
    Optional<Status> admit(String nodeId, Instant now) {
        Entry entry = nodes.computeIfAbsent(nodeId, id -> new Entry());
        if (Duration.between(entry.registered, now).compareTo(timing.registrationWindow()) > 0) {
            entry.attempts = 0;
        }
        entry.attempts++;
        if (entry.attempts > timing.registrations()) {
            return Optional.of(Status.UNAVAILABLE.withDescription(
                    "node " + nodeId + " exceeded rate limit count of registrations"));
        }
        entry.registered = now;
        return Optional.empty();
    }

    /**
     * Gives the node a session, which replaces an older one. The handshakes of a wave delay the other nodes' returns and
     * heartbeats, so silence counts only after its end. Each node prolongs the wave only once.
     */
    void register(String nodeId, String sessionId, Instant now) {
        Entry entry = nodes.computeIfAbsent(nodeId, id -> new Entry());
        entry.sessionId = sessionId;
        if (entry.inWave) {
            entry.inWave = false;
            waveEnd = now.plus(periods.period().multipliedBy(timing.graceUnknown()));
        }
        rearm(nodeId, periods.pick(), now);
    }

    /** Why calls with this session id are refused; empty when they are accepted (rule 6.3.2). */
    Optional<Status> refusal(String nodeId, String sessionId) {
        Entry entry = nodes.get(nodeId);
        if (entry == null) {
            return Optional.of(NOT_REGISTERED);
        }
        if (sessionId.isEmpty() || !sessionId.equals(entry.sessionId)) {
            return Optional.of(INVALID);
        }
        return Optional.empty();
    }

    /** Records a heartbeat of a valid session. Returns the time until the next one is due. */
    Duration beat(String nodeId, Instant now) {
        Duration period = periods.pick();
        rearm(nodeId, period, now);
        return period;
    }

    private void rearm(String nodeId, Duration period, Instant now) {
        timers.arm(nodeId, now.plus(period.multipliedBy(timing.grace())));
    }

    /** Rule 6.5.4. */
    void described(String nodeId, NodeDescription description) {
        if (nodes.get(nodeId) instanceof Entry entry) {
            entry.restarts = NodeRestart.isAnnounced(description);
        }
    }

    /** This process was suspended for that long and could not receive heartbeats, so every deadline is postponed. */
    void paused(Duration time) {
        timers.postpone(time);
    }

    /** Removes the nodes that have missed too many heartbeats (rule 6.5.2). */
    List<Silent> expire(Instant now) {
        if (now.isBefore(waveEnd)) {
            return List.of();
        }
        List<Silent> silent = new ArrayList<>();
        for (String nodeId : timers.expired(now)) {
            if (nodes.get(nodeId) instanceof Entry waiting && waiting.restarts) {
                waiting.restarts = false;
                timers.arm(nodeId, now.plus(NodeRestart.TIME));
                continue;
            }
            Entry entry = nodes.remove(nodeId);
            boolean unknown = entry == null || entry.sessionId == null;
            silent.add(new Silent(
                    nodeId,
                    unknown ? "heartbeat failure for node in \"unknown\" state" : "heartbeat failure"));
        }
        return silent;
    }

    /** Forgets a node that was deleted. */
    void forget(String nodeId) {
        nodes.remove(nodeId);
        timers.cancel(nodeId);
    }

    @Nullable
    Instant next() {
        Instant due = timers.next();
        return due != null && due.isBefore(waveEnd) ? waveEnd : due;
    }
}
