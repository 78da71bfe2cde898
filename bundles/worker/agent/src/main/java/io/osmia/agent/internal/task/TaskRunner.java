package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.ExecutorCall;
import io.osmia.agent.internal.hosting.ExecutorThread;
import io.osmia.agent.internal.hosting.InstalledExecutor;
import io.osmia.agent.internal.hosting.NoThreadException;
import io.osmia.agent.internal.journal.JournalEntry;
import io.osmia.agent.internal.task.RunnerRequests.Force;
import io.osmia.agent.internal.task.RunnerRequests.Request;
import io.osmia.api.executor.TaskHandle;
import io.osmia.roles.loops.Defects;
import io.osmia.roles.loops.RunningTime;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives one task on a virtual thread of its own, and passes requests of other threads on to it. Thread-safe. */
final class TaskRunner {

    private static final Logger LOG = LoggerFactory.getLogger(TaskRunner.class);

    private final String id;
    private final RunnerContext context;
    private final RunnerPermit permit;
    private final RunnerRequests requests;
    private final TaskLifecycle life;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Object shown = new Object();

    /**
     * @param entry the task's journal entry
     * @param journalled whether the entry is on disk already
     */
    TaskRunner(JournalEntry entry, boolean journalled, RunnerContext context) {
        this.id = entry.task().getId();
        this.context = context;
        this.permit = new RunnerPermit(context.permits());
        this.requests = new RunnerRequests(entry.task(), permit);
        this.life = new TaskLifecycle(entry, journalled, context, requests, this::tell);
    }

    void start() {
        Thread.ofVirtual().name("task-" + id).start(this::run);
    }

    /** Takes over the task as the manager sent it; ignored when that would set the desired state back (rule 6.14.6). */
    void update(Task wanted) {
        Task former = requests.now().task();
        if (wanted.getDesiredStateValue() < former.getDesiredStateValue() || bare(wanted).equals(bare(former))) {
            return;
        }
        if (wanted.getDesiredStateValue() >= TaskState.SHUTDOWN_VALUE) {
            requests.endWithPermit(request -> request.with(wanted));
        } else {
            requests.change(Force.PROGRESS, request -> request.with(wanted));
        }
    }

    private static Task bare(Task task) {
        return task.toBuilder().clearStatus().clearMeta().build();
    }

    /** Stops the workload and removes every trace of it; the runner then ends. */
    void remove() {
        requests.endWithPermit(Request::toRemove);
    }

    /** Stops the workload. */
    void stop() {
        requests.change(Force.PROGRESS, Request::toStop);
    }

    void withdraw(Withdrawal reason, boolean holds) {
        life.withdraw(reason, holds);
    }

    /** The workload's processes are gone, and its engine cannot tell how they ended. */
    void endWithEngine() {
        life.endWithEngine();
        requests.nudge(Force.PROGRESS);
    }

    /** Lets a {@link OneOffTask} start. */
    void attached() {
        life.markAttached();
        requests.nudge(Force.NONE);
    }

    /** Kills the workload for lack of memory; the task fails with that reason. */
    void evict() {
        life.markEvicted();
        terminate();
    }

    /** Kills a workload that does not stop, on a thread of its own. */
    void terminate() {
        ExecutorCall<Boolean> kill = new ExecutorCall<>("terminate of task " + id, () -> {
            life.terminate();
            return true;
        }, () -> {});
        ExecutorThread.start("kill-" + id, kill);
        if (kill.failure() instanceof NoThreadException e) {
            LOG.warn("task {}: cannot be killed: {}", id, e.getMessage());
        }
    }

    /** Releases the workload, which keeps running; the runner then ends. */
    void close() {
        requests.change(Force.ALL, Request::toClose);
    }

    /** An executor has arrived: this task may be waiting for it. */
    void executorArrived() {
        requests.nudge(Force.NONE);
    }

    /**
     * The executor is leaving. If this task uses it, the task releases it, but first finishes a call that stops or
     * removes the workload.
     */
    void executorDeparts(InstalledExecutor departing) {
        nudge(departing, Force.PROGRESS);
    }

    /**
     * The executor leaves now: calls that stop or remove the workload are interrupted too. The next executor repeats
     * them.
     */
    void executorDepartsNow(InstalledExecutor departing) {
        nudge(departing, Force.ALL);
    }

    private void nudge(InstalledExecutor departing, Force force) {
        if (life.uses(departing)) {
            requests.nudge(force);
        }
    }

    /** Gives up a call that does not return. */
    void abandon(InstalledExecutor departed) {
        if (life.uses(departed)) {
            requests.abandon();
        }
    }

    /**
     * Waits until this task does not use the executor any more; false when it still does at the deadline (running time).
     */
    boolean awaitRelease(InstalledExecutor departed, long deadline) throws InterruptedException {
        return await(runner -> !runner.life.uses(departed), deadline);
    }

    /**
     * Waits for a condition on the visible state of the runner; false when it does not hold at the deadline (nano
     * time).
     */
    boolean await(Predicate<TaskRunner> condition, long deadline) throws InterruptedException {
        synchronized (shown) {
            while (!condition.test(this)) {
                long left = TimeUnit.NANOSECONDS.toMillis(deadline - RunningTime.nanos());
                if (left <= 0) {
                    return false;
                }
                shown.wait(left);
            }
            return true;
        }
    }

    /** Waits for the runner's thread to end; false when it has not ended at the deadline (running time). */
    boolean awaitEnd(long deadline) throws InterruptedException {
        return ended.await(deadline - RunningTime.nanos(), TimeUnit.NANOSECONDS);
    }

    String id() {
        return id;
    }

    Task task() {
        return life.task();
    }

    TaskStatus status() {
        return life.status();
    }

    /** The status, with the reason why the task waits as its error. */
    TaskStatus explained() {
        return life.explained();
    }

    boolean isProbeable() {
        return life.isProbeable();
    }

    ProbeRecord probes() {
        return life.probes();
    }

    Optional<TaskHandle> handle() {
        return life.handle();
    }

    /** Whether the task and its workload are gone. */
    boolean removed() {
        return life.removed();
    }

    /** Whether the task is to be removed. */
    boolean removing() {
        return requests.now().remove();
    }

    /** Whether the workload is to end. */
    boolean ending() {
        Request request = requests.now();
        return request.remove() || request.stop() || request.task().getDesiredStateValue() >= TaskState.SHUTDOWN_VALUE;
    }

    private void tell() {
        synchronized (shown) {
            shown.notifyAll();
        }
    }

    private void run() {
        try {
            permit.take();
            while (!requests.now().close() && !life.removed()) {
                step(requests.now());
            }
            life.release();
        } catch (InterruptedException e) {
            // Not expected: no code of the agent interrupts this thread.
            LOG.warn("task {}: its thread was interrupted unexpectedly, so this node no longer manages it; restart"
                    + " the node", id);
        } finally {
            permit.release();
            context.ended().accept(this);
            ended.countDown();
        }
    }

    private void step(Request request) throws InterruptedException {
        try {
            life.step(request);
        } catch (IOException e) {
            life.journalFailed(e);
            life.pause(request);
        } catch (CancelledException e) {
            life.pause(request);
        } catch (RuntimeException | Error e) {
            // The runner must survive: without it the task could not even be stopped.
            Defects.recurs("the agent keeps failing on task " + id, context.retry());
            LOG.error("task {}: internal error while managing the task, trying again", id, e);
            life.pause(request);
        }
    }
}
