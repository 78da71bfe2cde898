package io.osmia.agent.internal.task;

import io.osmia.agent.internal.journal.JournalEntry;
import io.osmia.agent.internal.journal.TaskJournal.Need;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskHandle;
import io.osmia.model.RegistryAuth;
import io.osmia.settings.ProbeLabels;
import io.osmia.wire.Interruptions;
import io.osmia.wire.ProbeDetails;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.Times;
import io.osmia.wire.Unobserved;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The known state of one task. Each change goes to the journal first, then to the manager. Only a start needs the disk (rule 6.12.1). Changed only by the runner's
 * thread; fields that other threads read are volatile, and {@code changed} is called after each change.
 */
final class TaskRecord {

    private static final Logger LOG = LoggerFactory.getLogger(TaskRecord.class);

    private final String id;
    private final RunnerContext context;
    private final ExecutorLease lease;
    private final Runnable changed;
    private final ProblemReporter problems;
    private final SecretMask mask;
    private final ProbeRecord probes;

    private volatile Task task;
    private volatile TaskStatus status;
    private volatile @Nullable TaskHandle handle;
    private volatile boolean removed;

    private boolean assigned;
    private boolean journalled;

    /**
     * @param journalled whether the entry is on disk already
     * @param lease the executor in use, which knows the details of the workload
     * @param changed called after each change that other threads can see
     */
    TaskRecord(JournalEntry entry, boolean journalled, RunnerContext context, ExecutorLease lease, Runnable changed) {
        this.id = entry.task().getId();
        this.context = context;
        this.lease = lease;
        this.changed = changed;
        this.problems = new ProblemReporter(id, context.reports());
        this.mask = new SecretMask(context.payloads());
        this.task = entry.task();
        this.assigned = entry.assigned();
        this.journalled = journalled;
        this.handle = entry.handle();
        TaskStatus stored = entry.status();
        this.status =
                stored == null ? withoutMarks(entry.task()) : stored;
        withdraw(Withdrawal.REBOOTED, status.getState() == TaskState.RUNNING
                && context.journal().hasRebootedSince(Times.of(status.getTimestamp())));
        this.probes = new ProbeRecord(id, context.journal(), results -> problems.probed(results, this::status),
                this::withoutSecrets);
        if (isProbeable()) {
            probes.load();
        }
    }

    /** The status that the manager has, without what {@link ProblemReporter} had added to it. */
    private static TaskStatus withoutMarks(Task task) {
        TaskStatus status = ProbeDetails.NONE
                .in(ProbeResults.NONE.in(Unobserved.unmarked(Interruptions.notWithdrawn(task.getStatus()))));
        return ProbeLabels.readiness(task.getSpec()).isPresent() && status.getState() == TaskState.RUNNING
                ? status.toBuilder().clearErr().build()
                : status;
    }

    /** Whether the workload runs. After a reboot, its process id may belong to another program. Thread-safe. */
    boolean isProbeable() {
        return status.getState() == TaskState.RUNNING && handle != null && !problems.isWithdrawn(Withdrawal.REBOOTED);
    }

    ProbeRecord probes() {
        return probes;
    }

    /** Adds or removes a reason to keep traffic from the task. Thread-safe, and needs no space on the disk. */
    void withdraw(Withdrawal reason, boolean holds) {
        problems.withdraw(reason, holds, this::status);
    }

    String id() {
        return id;
    }

    Task task() {
        return task;
    }

    TaskStatus status() {
        return status;
    }

    /** The status, with the reason why the task waits as its error. */
    TaskStatus explained() {
        return problems.with(status);
    }

    Optional<TaskHandle> handle() {
        return Optional.ofNullable(handle);
    }

    /** Whether the task and its workload are gone. */
    boolean removed() {
        return removed;
    }

    boolean ended() {
        return TaskMachine.ended(status.getState());
    }

    /** Whether an earlier run may have created the workload or a part of it. */
    boolean mayExist() {
        return status.getStateValue() >= TaskState.PREPARING_VALUE;
    }

    /** Takes over the task as the manager sent it; true when it has changed. */
    boolean adopt(Task wanted) throws IOException, InterruptedException {
        boolean other = wanted != task;
        if (!other && assigned && journalled) {
            return false;
        }
        context.journal().task(forDisk(wanted), true, handle, Need.CACHED);
        at(CrashPoint.TASK_JOURNALLED);
        task = wanted;
        assigned = true;
        journalled = true;
        return other;
    }

    /**
     * Stores the handle that the executor has made. It is on disk before STARTING is reported and before anything
     * starts.
     *
     * @param starts whether the workload may still be started
     */
    void made(TaskHandle made, boolean starts) throws IOException, InterruptedException {
        at(CrashPoint.HANDLE_MADE);
        context.journal().task(forDisk(task), true, made, starts ? Need.REQUIRED : Need.DURABLE);
        handle = made;
        at(CrashPoint.HANDLE_JOURNALLED);
    }

    /** Records that the task is being removed. */
    void unassigned() throws IOException, InterruptedException {
        if (assigned) {
            context.journal().task(forDisk(task), false, handle, Need.CACHED);
            assigned = false;
            at(CrashPoint.REMOVAL_JOURNALLED);
        }
    }

    /** Deletes the task, after its workload was removed. */
    void delete() throws IOException, InterruptedException {
        at(CrashPoint.WORKLOAD_REMOVED);
        probes.close();
        context.journal().delete(id);
        context.reports().forget(id);
        removed = true;
        changed.run();
    }

    /** Writes and reports the status. */
    void to(TaskStatus next) throws IOException, InterruptedException {
        TaskStatus shown = next.toBuilder().setErr(withoutSecrets(next.getErr())).build();
        TaskStatus complete = context.host().networks().withPorts(id, withWorkload(shown));
        if (complete.equals(status)) {
            problems.settle(status);
            return;
        }
        context.journal().status(id, complete, need(complete.getState()));
        boolean hadLogin = forDisk(task) == task;
        status = complete;
        if (hadLogin && forDisk(task) != task) {
            context.journal().task(forDisk(task), assigned, handle, Need.DURABLE);
        }
        problems.forget();
        changed.run();
        at(complete, CrashPoint.STARTING_JOURNALLED, CrashPoint.RUNNING_JOURNALLED, CrashPoint.END_JOURNALLED);
        problems.report(complete);
        at(complete, CrashPoint.STARTING_REPORTED, CrashPoint.RUNNING_REPORTED, CrashPoint.END_REPORTED);
    }

    /** Without STARTING on the disk, a restart of the node could start a workload for the second time. */
    private Need need(TaskState next) {
        if (next == TaskState.STARTING) {
            return status.getState() == TaskState.STARTING ? Need.DURABLE : Need.REQUIRED;
        }
        return TaskMachine.ended(next) ? Need.DURABLE : Need.CACHED;
    }

    /** The login for a registry is kept only until the image is pulled (rule 6.9.12). */
    private Task forDisk(Task whole) {
        if (status.getStateValue() < TaskState.READY_VALUE
                || RegistryAuth.isAbsent(whole.getSpec().getContainer().getPullOptions().getRegistryAuth())) {
            return whole;
        }
        Task.Builder stored = whole.toBuilder();
        stored.getSpecBuilder().getContainerBuilder().clearPullOptions();
        return stored.build();
    }

    /** Writes and reports the status after a step, as {@link #to} does. */
    void after(Step step, StepOutcome outcome) throws IOException, InterruptedException {
        to(TaskMachine.after(status, step, outcome, now()));
    }

    private TaskStatus withWorkload(TaskStatus next) throws InterruptedException {
        Optional<TaskController> controller = lease.controller();
        if (controller.isEmpty() || !TaskMachine.tellsOfWorkload(next)) {
            return next;
        }
        try {
            TaskController.Status workload = lease.promptly("status", controller.get()::status);
            return workload == null ? next : TaskMachine.with(next, workload);
        } catch (ExecutorException e) {
            LOG.warn("task {}: the executor cannot report the status of the workload: {}", id, e.toString());
            return next;
        } catch (AbandonedException e) {
            // The new state is recorded even without details of the workload.
            lease.abandon(e.call());
            return next;
        }
    }

    String withoutSecrets(String text) {
        return mask.hide(task, text);
    }

    Instant now() {
        return context.clock().now();
    }

    /** Called when the journal cannot be written: the task does not start until it can. */
    void journalFailed(IOException cause) {
        complain("the task journal cannot be written, trying again: " + cause);
    }

    /** Logs a problem that keeps the task from making progress. */
    void trouble(String text) {
        problems.log(withoutSecrets(text));
    }

    /** Reports the reason why the task waits, as the error of its status. */
    void complain(String text) {
        problems.complain(status, withoutSecrets(text));
    }

    /** Reports why the task has no working controller. A running task counts as unobserved until {@link #observed}. */
    void lacksController(String text) {
        if (status.getState() == TaskState.RUNNING) {
            problems.unobserved(withoutSecrets(text), this::status);
            trouble(text);
        } else {
            complain(text);
        }
    }

    /** Reports a failed wait for the workload's end. A wait that works does not return, so the report ends by time. */
    void unobservedFor(Duration time, String text) {
        Runnable end = problems.unobserved(withoutSecrets(text), this::status);
        CompletableFuture.delayedExecutor(time.toNanos(), TimeUnit.NANOSECONDS).execute(() -> {
            if (!removed) {
                end.run();
            }
        });
    }

    void observed() {
        problems.observed(this::status);
    }

    private void at(TaskStatus reached, CrashPoint starting, CrashPoint running, CrashPoint ended)
            throws InterruptedException {
        if (reached.getState() == TaskState.STARTING) {
            at(starting);
        } else if (reached.getState() == TaskState.RUNNING) {
            at(running);
        } else if (TaskMachine.ended(reached.getState())) {
            at(ended);
        }
    }

    void at(CrashPoint point) throws InterruptedException {
        context.crash().at(point, id);
    }

    void noteVolumeWait(String error) {
        problems.noteVolumeWait(withoutSecrets(error));
    }
}
