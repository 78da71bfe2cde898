package io.osmia.agent.internal.task;

import io.osmia.agent.internal.journal.TaskJournal;
import io.osmia.agent.internal.probes.ProbeOutcome;
import io.osmia.wire.ProbeDetails;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.swarmkit.TaskStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The last results of one task's probes. Unlike a state, a result is reported before it is written: traffic has to move even if the
 * disk is full or hangs. Thread-safe.
 */
final class ProbeRecord {

    /** Each reason costs the cluster a write, so a task that alternates between them reports each only once. */
    private static final int MOST_REASONS = 4;

    private final String id;
    private final TaskJournal journal;
    private final Consumer<TaskStatus> listener;
    private final UnaryOperator<String> mask;
    private final Object file = new Object();
    // guarded by file
    private boolean deleted;
    // guarded by this
    /** Counts the starts and the ends of pauses, so it is odd while the task is frozen. */
    private long pauses;
    private boolean ready;
    private boolean readyLate;
    private final Set<String> roles = new HashSet<>();
    private final Set<String> lateRoles = new HashSet<>();
    /** The roles that the task has ever denied while it was ready. A later claim is a promotion. */
    private final Set<String> denied = new HashSet<>();
    /** Why the readiness probe has failed since it last passed. The last reason is reported. */
    private final List<String> reasons = new ArrayList<>();

    /**
     * @param listener gets each change, in order, as a status with only the results and the error; must not block
     * @param mask hides secrets in a reason
     */
    ProbeRecord(String id, TaskJournal journal, Consumer<TaskStatus> listener, UnaryOperator<String> mask) {
        this.id = id;
        this.journal = journal;
        this.listener = listener;
        this.mask = mask;
    }

    /** Takes over the results of the node's former process. */
    synchronized void load() {
        journal.probes(id).ifPresent(stored -> {
            ProbeDetails details = ProbeDetails.of(stored);
            ready = ProbeResults.isReady(stored);
            readyLate = details.readyLate();
            roles.addAll(ProbeResults.of(stored).roles());
            lateRoles.addAll(details.lateRoles());
            denied.addAll(details.promotions());
            if (!stored.getErr().isEmpty()) {
                reasons.add(stored.getErr());
            }
            listener.accept(stored);
        });
    }

    /** While the task is frozen, its last results stand. */
    synchronized void suspend(boolean frozen) {
        if (frozen != isSuspended()) {
            pauses++;
        }
    }

    synchronized boolean isSuspended() {
        return pauses % 2 == 1;
    }

    /** Passes on the outcome of a run that begins now, unless the task is frozen at any time until then. */
    synchronized Consumer<ProbeOutcome> unlessPaused(Consumer<ProbeOutcome> receiver) {
        long before = pauses;
        return outcome -> {
            synchronized (this) {
                if (pauses == before && !isSuspended()) {
                    receiver.accept(outcome);
                }
            }
        };
    }

    synchronized void readiness(ProbeOutcome outcome) {
        switch (outcome) {
            case ProbeOutcome.Passed() when !ready -> {
                ready = true;
                readyLate = false;
                reasons.clear();
                changed();
            }
            case ProbeOutcome.Failed(String why) -> unready(why, false);
            case ProbeOutcome.Late(Duration timeout) ->
                unready("no answer within " + timeout.toSeconds() + " s", ready || readyLate);
            default -> {
                // The last result stands.
            }
        }
    }

    private void unready(String why, boolean late) {
        String reason = "readiness probe failed: " + why;
        boolean isNewReason = reasons.size() < MOST_REASONS && !reasons.contains(reason);
        if (isNewReason) {
            reasons.add(reason);
        }
        if (isNewReason || late != readyLate) {
            ready = false;
            readyLate = late;
            changed();
        }
    }

    /** Takes the outcome of a run that begins now. A program that is starting fails every probe, which says nothing about its role. */
    synchronized Consumer<ProbeOutcome> role(String name) {
        boolean wasReady = ready;
        return outcome -> role(name, outcome, wasReady);
    }

    private synchronized void role(String name, ProbeOutcome outcome, boolean wasReady) {
        if (outcome instanceof ProbeOutcome.Failed && wasReady) {
            denied.add(name);
        }
        if (outcome instanceof ProbeOutcome.Passed && !roles.contains(name)) {
            roles.add(name);
            lateRoles.remove(name);
            changed();
        } else if (outcome instanceof ProbeOutcome.Late && roles.contains(name)) {
            roles.remove(name);
            lateRoles.add(name);
            changed();
        } else if (outcome instanceof ProbeOutcome.Failed && claims(name)) {
            roles.remove(name);
            lateRoles.remove(name);
            changed();
        }
    }

    private boolean claims(String role) {
        return roles.contains(role) || lateRoles.contains(role);
    }

    private void changed() {
        listener.accept(asStatus());
        Thread.ofVirtual().name("task-probes-" + id).start(this::save);
    }

    private synchronized TaskStatus asStatus() {
        TaskStatus status =
                TaskStatus.newBuilder().setErr(reasons.isEmpty() ? "" : mask.apply(reasons.getLast())).build();
        ProbeDetails details =
                new ProbeDetails(readyLate, List.copyOf(lateRoles), denied.stream().filter(this::claims).toList());
        return details.in(new ProbeResults(ready, List.copyOf(roles)).in(status));
    }

    private void save() {
        synchronized (file) {
            try {
                if (!deleted) {
                    journal.probes(id, asStatus());
                }
            } catch (IOException e) {
                // A full disk is reported elsewhere. After a restart of the node, the task waits for its next probe.
            }
        }
    }

    /** Writes nothing from now on. Call it before the task leaves the journal. */
    void close() {
        synchronized (file) {
            deleted = true;
        }
    }
}
