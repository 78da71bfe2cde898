package io.osmia.agent.internal.task;

import io.osmia.agent.internal.journal.TaskJournal;
import io.osmia.agent.internal.probes.ProbeOutcome;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.swarmkit.TaskStatus;
import java.io.IOException;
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
    private ProbeResults results = ProbeResults.NONE;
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
            results = ProbeResults.of(stored);
            if (!stored.getErr().isEmpty()) {
                reasons.add(stored.getErr());
            }
            listener.accept(stored);
        });
    }

    synchronized void readiness(ProbeOutcome outcome) {
        if (outcome instanceof ProbeOutcome.Passed && !results.ready()) {
            reasons.clear();
            change(new ProbeResults(true, results.roles()));
        } else if (outcome instanceof ProbeOutcome.Failed(String why) && reasons.size() < MOST_REASONS) {
            String reason = "readiness probe failed: " + why;
            if (!reasons.contains(reason)) {
                reasons.add(reason);
                change(new ProbeResults(false, results.roles()));
            }
        }
    }

    synchronized void role(String name, ProbeOutcome outcome) {
        Set<String> roles = new HashSet<>(results.roles());
        if ((outcome instanceof ProbeOutcome.Passed && roles.add(name))
                || (outcome instanceof ProbeOutcome.Failed && roles.remove(name))) {
            change(new ProbeResults(results.ready(), List.copyOf(roles)));
        }
    }

    private void change(ProbeResults next) {
        results = next;
        listener.accept(asStatus());
        Thread.ofVirtual().name("task-probes-" + id).start(this::save);
    }

    private synchronized TaskStatus asStatus() {
        return results
                .in(TaskStatus.newBuilder().setErr(reasons.isEmpty() ? "" : mask.apply(reasons.getLast())).build());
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
