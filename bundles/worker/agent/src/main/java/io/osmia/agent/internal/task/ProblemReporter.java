package io.osmia.agent.internal.task;

import io.osmia.model.VolumeWait;
import io.osmia.wire.Interruptions;
import io.osmia.wire.ProbeDetails;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.Unobserved;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the problems that keep a task from making progress. Each is reported once: in the log and, where the task has
 * to wait, also in its status.
 */
final class ProblemReporter {

    private static final Logger LOG = LoggerFactory.getLogger(ProblemReporter.class);

    private final String id;
    private final Reports reports;
    private String logged = "";
    private volatile String complaint = "";

    // guarded by this
    private final Set<Withdrawal> withdrawals = EnumSet.noneOf(Withdrawal.class);
    /** Why no executor observes the workload; empty while one does. */
    private String unobserved = "";
    private long failedObservations;

    /** The last error that meant a wait for another writer of the task's data. */
    private @Nullable String volumeWait;
    /** The results of the task's probes, and the reason why it is not ready as the error; null without any. */
    private @Nullable TaskStatus probed;

    /** @param id id of the task */
    ProblemReporter(String id, Reports reports) {
        this.id = id;
        this.reports = reports;
    }

    /** Logs the problem. */
    void log(String text) {
        if (!text.equals(logged)) {
            logged = text;
            LOG.warn("task {}: {}", id, text);
        }
    }

    /** Adds the problem to the task's status, whose state does not change. */
    void complain(TaskStatus status, String text) {
        if (!text.equals(complaint)) {
            complaint = text;
            report(status);
        }
        log(text);
    }

    /** The status with the results of the probes, and the current problem as its error. Thread-safe. */
    synchronized TaskStatus with(TaskStatus status) {
        TaskStatus shown = withProblem(status);
        if (shown.getErr().equals(volumeWait)) {
            return VolumeWait.set(shown, shown.getErr(), true);
        }
        if (probed == null || status.getState() != TaskState.RUNNING) {
            return shown;
        }
        TaskStatus explained = shown.getErr().isEmpty() ? shown.toBuilder().setErr(probed.getErr()).build() : shown;
        return ProbeDetails.of(probed).in(ProbeResults.of(probed).in(explained));
    }

    /** Reports with this error get the mark {@link VolumeWait}, so that the leader need not read their text. */
    synchronized void noteVolumeWait(String error) {
        volumeWait = error;
    }

    synchronized void probed(TaskStatus results, Supplier<TaskStatus> status) {
        probed = results;
        if (status.get().getState() == TaskState.RUNNING) {
            report(status.get());
        }
    }

    synchronized boolean isWithdrawn(Withdrawal reason) {
        return withdrawals.contains(reason);
    }

    private TaskStatus withProblem(TaskStatus status) {
        if (!withdrawals.isEmpty() && status.getState() == TaskState.RUNNING) {
            return Interruptions.withdrawn(status, withdrawals.iterator().next().text);
        }
        if (!unobserved.isEmpty() && status.getState() == TaskState.RUNNING) {
            return Unobserved.marked(status, unobserved);
        }
        String text = complaint;
        return text.isEmpty() ? status : status.toBuilder().setErr(text).build();
    }

    /** Clears the problem without a report, since a new status is about to be reported. */
    void forget() {
        logged = "";
        complaint = "";
    }

    /** Clears the problem, and reports the status without it if it had been reported. */
    void settle(TaskStatus status) {
        boolean said = !complaint.isEmpty();
        forget();
        if (said) {
            report(status);
        }
    }

    /**
     * Reports that no executor observes the running workload.
     *
     * @return ends this report from any thread, unless a later one has been made
     */
    synchronized Runnable unobserved(String why, Supplier<TaskStatus> status) {
        long failure = ++failedObservations;
        setUnobserved(why, status);
        return () -> {
            synchronized (this) {
                if (failure == failedObservations) {
                    observed(status);
                }
            }
        };
    }

    void observed(Supplier<TaskStatus> status) {
        setUnobserved("", status);
    }

    private synchronized void setUnobserved(String why, Supplier<TaskStatus> status) {
        if (!why.equals(unobserved)) {
            unobserved = why;
            if (status.get().getState() == TaskState.RUNNING) {
                report(status.get());
            }
        }
    }

    synchronized void report(TaskStatus status) {
        reports.report(id, with(status));
    }

    /** Thread-safe. It reads the status under the lock, so that it never reports an older one after a newer one. */
    synchronized void withdraw(Withdrawal reason, boolean holds, Supplier<TaskStatus> status) {
        if (holds ? withdrawals.add(reason) : withdrawals.remove(reason)) {
            report(status.get());
        }
    }
}
