package io.osmia.dispatcher.internal;

import io.grpc.Status;
import io.osmia.model.MassSilence;
import io.osmia.model.NodeRestart;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.NodeStatus;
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

    /** A node that has missed too many heartbeats, with its new status. */
    record Silent(String nodeId, NodeStatus.State state, String message) {}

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
        /** From this time on it has missed a heartbeat. */
        Instant late = Instant.MIN;
        /** The last time at which it was heard after a missed heartbeat. */
        Instant heardLate = Instant.MIN;
        int attempts;
        /** Whether its next registration is part of a large cluster's return to a new leader. */
        boolean inWave;

        /** Whether it has asked for the time to restart, and has not got it yet. */
        boolean restarts;
    }

    private final Timing timing;
    private final Map<String, Entry> nodes = new HashMap<>();
    private final HeartbeatTimers timers = new HeartbeatTimers();
    private final SilentMajority majority = new SilentMajority();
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

    /** Whether the node has a session, or still has time to open one. */
    boolean awaits(String nodeId) {
        return nodes.containsKey(nodeId);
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
        // No node is DOWN during a wave, and fewer heartbeats leave more time for the returns.
        Duration period = periods.pick().multipliedBy(now.isBefore(waveEnd) ? 2 : 1);
        rearm(nodeId, period, now);
        return period;
    }

    private void rearm(String nodeId, Duration period, Instant now) {
        timers.arm(nodeId, now.plus(period.multipliedBy(timing.grace())));
        majority.heard(nodeId, now);
        if (nodes.get(nodeId) instanceof Entry entry) {
            if (entry.late.isAfter(Instant.MIN) && entry.late.isBefore(now)) {
                entry.heardLate = now;
            }
            entry.late = now.plus(period.multipliedBy(3).dividedBy(2));
        }
    }

    /** Whether the node is UNKNOWN by rule 6.5.5. Its session stays valid, so its return needs no new connection. */
    boolean isSilentWithOthers(String nodeId) {
        return majority.contains(nodeId);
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

    /** The nodes that have missed too many heartbeats (rule 6.5.2). Those that are DOWN are removed. */
    List<Silent> expire(Instant now) {
        if (now.isBefore(waveEnd)) {
            return List.of();
        }
        List<Silent> silent = new ArrayList<>();
        List<String> expired = timers.expired(now);
        boolean paced = !expired.isEmpty() && (!majority.isEmpty() || areMostLate(now) || wereManyHeardLate(now));
        for (String nodeId : expired) {
            if (nodes.get(nodeId) instanceof Entry waiting && waiting.restarts) {
                waiting.restarts = false;
                timers.arm(nodeId, now.plus(NodeRestart.TIME));
            } else if (paced) {
                majority.add(nodeId, nodes.size(), now);
                silent.add(new Silent(nodeId, NodeStatus.State.UNKNOWN, MassSilence.MESSAGE));
            } else {
                silent.add(remove(nodeId));
            }
        }
        majority.takeDue(now).forEach(nodeId -> silent.add(remove(nodeId)));
        return silent;
    }

    /** The timers of nodes that fall silent together end up to a period apart, so one missed heartbeat counts here. */
    private boolean areMostLate(Instant now) {
        return nodes.size() >= SilentMajority.SMALLEST_CLUSTER
                && nodes.values().stream().filter(entry -> entry.late.isBefore(now)).count() > nodes.size() / 2;
    }

    /** If many living nodes miss heartbeats, the managers or their network are overloaded. Broken machines do not return. */
    private boolean wereManyHeardLate(Instant now) {
        Instant since = now.minus(periods.period().multipliedBy(timing.grace()));
        return nodes.values().stream().filter(entry -> entry.heardLate.isAfter(since)).count() >= Math
                .max(SilentMajority.SMALLEST_CLUSTER, nodes.size() / 100);
    }

    private Silent remove(String nodeId) {
        Entry entry = nodes.remove(nodeId);
        return new Silent(nodeId, NodeStatus.State.DOWN,
                entry == null || entry.sessionId == null ? "heartbeat failure for node in \"unknown\" state"
                        : "heartbeat failure");
    }

    /** Forgets a node that was deleted. */
    void forget(String nodeId) {
        nodes.remove(nodeId);
        timers.cancel(nodeId);
        majority.remove(nodeId);
    }

    @Nullable
    Instant next() {
        Instant due = Earliest.of(timers.next(), majority.next());
        return due != null && due.isBefore(waveEnd) ? waveEnd : due;
    }
}
