package io.osmia.raft.internal.lifecycle;

import io.osmia.transport.Backoff;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of the {@link RatisLifecycle}.
 *
 * @param reason why the log is closed, when it failed or this manager was removed; empty otherwise
 * @param pause time from a failure to the next attempt to open the log. It is only reset once this manager leads, so a
 *     log that opens and then fails each time is not reopened every second
 */
record LifecycleState(Phase phase, String reason, Duration pause) {

    enum Phase {
        /** Ratis is being started, and nothing has failed. */
        OPENING,
        OPEN,
        /** Ratis is closed, and started again after a pause. */
        FAILED,
        /** This manager is no longer a member of the raft group: the log stays closed. */
        REMOVED,
        /** The lifecycle thread ends. */
        STOPPED
    }

    /** All transitions, and why they happen. */
    private static final Map<Phase, Set<Phase>> TRANSITIONS = Map.of(
            Phase.OPENING,
            Set.of(
                    Phase.OPEN, // Ratis has started
                    Phase.FAILED, // Ratis does not start with its port
                    Phase.STOPPED), // the manager stops
            Phase.OPEN,
            Set.of(
                    Phase.OPEN, // this manager leads, so the log works, and the next failure is a new one
                    Phase.OPENING, // Ratis takes a port, or a group that is reduced to this manager, only when it starts
                    Phase.FAILED, // the disk is full, there was an I/O error, or Ratis ended by itself
                    Phase.REMOVED, // the group has no such member any more
                    Phase.STOPPED), // the manager stops
            Phase.FAILED,
            Set.of(
                    Phase.OPEN, // Ratis has started again
                    Phase.FAILED, // Ratis does not start yet, and the next pause is longer
                    Phase.REMOVED, // reported by a failed instance that could not be closed
                    Phase.STOPPED), // the manager stops
            Phase.REMOVED,
            Set.of(Phase.STOPPED), // the manager stops
            Phase.STOPPED,
            Set.of());

    static final LifecycleState NEW = new LifecycleState(Phase.OPENING, "", Duration.ofSeconds(1));

    private static final Logger LOG = LoggerFactory.getLogger(LifecycleState.class);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    LifecycleState to(Phase next) {
        return to(next, "");
    }

    /** The state after a transition. An impossible one is a defect: it is logged, and does not take place. */
    LifecycleState to(Phase next, String why) {
        LifecycleState after = new LifecycleState(next, why, pauseIn(next));
        if (!TRANSITIONS.getOrDefault(phase, Set.of()).contains(next)) {
            LOG.error("raft: invalid lifecycle transition from {} to {}", this, after);
            return this;
        }
        return after;
    }

    private Duration pauseIn(Phase next) {
        if (phase != next) {
            return pause;
        }
        return next == Phase.FAILED ? Backoff.next(pause, LONGEST_PAUSE) : NEW.pause;
    }

    /** Whether the log is closed, and {@link #reason} says why. */
    boolean down() {
        return phase == Phase.FAILED || phase == Phase.REMOVED;
    }

    /** The message of the root cause. */
    static String reason(Throwable failure) {
        Throwable at = failure;
        while (at.getCause() != null && at.getCause() != at) {
            at = at.getCause();
        }
        return at.getMessage() == null ? at.getClass().getSimpleName() : at.getMessage();
    }
}
