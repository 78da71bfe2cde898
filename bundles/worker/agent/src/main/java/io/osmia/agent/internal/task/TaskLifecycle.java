package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.ExecutorCall;
import io.osmia.agent.internal.hosting.InstalledExecutor;
import io.osmia.agent.internal.hosting.NodeNetworks;
import io.osmia.agent.internal.hosting.OtherWriterException;
import io.osmia.agent.internal.journal.JournalEntry;
import io.osmia.agent.internal.task.RunnerRequests.Force;
import io.osmia.agent.internal.task.RunnerRequests.Request;
import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.OwnNamespace;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExit;
import io.osmia.api.executor.TaskHandle;
import io.osmia.model.AddressWait;
import io.osmia.pluginhost.PluginCode;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.OneOffJobs;
import io.osmia.wire.Killed;
import io.osmia.wire.LeftFiles;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advances one task, one step at a time (rule 6.14). Belongs to the runner's thread, except for the methods that say
 * otherwise.
 *
 * <p>The task holds a controller of an executor. It releases the controller when the executor leaves or the agent
 * stops, and finds the workload again by its handle when an executor of that kind arrives; in between the task keeps
 * its last state. Nothing here kills or restarts a workload because its executor or this agent went away.
 */
final class TaskLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(TaskLifecycle.class);
    private static final String EVICTED = "evicted, because its node was running out of memory";

    private final String id;
    private final RunnerContext context;
    private final RunnerRequests requests;
    private final ExecutorLease lease;
    private final TaskRecord known;
    private final ExecutorBinder binder;
    private final TaskRemoval removal;
    private final TaskStop stop;
    /** The last temporary problem; empty when there is none. */
    private String problem = "";

    private boolean connectedAhead;
    /** Whether the task is STARTING, and its executor has certainly not been asked to start it. */
    private volatile boolean unstarted;
    /** Whether the task has waited for something. Only then is its start worth another query of the executor. */
    private volatile boolean waited;

    private volatile boolean endedWithEngine;
    private volatile boolean evicted;
    private volatile boolean attached;

    /**
     * @param entry the task's journal entry
     * @param journalled whether the entry is on disk already
     * @param changed called after each change that other threads can see
     */
    TaskLifecycle(JournalEntry entry, boolean journalled, RunnerContext context, RunnerRequests requests,
            Runnable changed) {
        this.id = entry.task().getId();
        this.context = context;
        this.requests = requests;
        this.lease = new ExecutorLease(id, changed);
        this.known = new TaskRecord(entry, journalled, context, lease, changed);
        this.binder = new ExecutorBinder(known, context, requests, lease);
        this.removal = new TaskRemoval(known, context, requests, lease, binder);
        this.stop = new TaskStop(known, context);
    }

    Task task() {
        return known.task();
    }

    TaskStatus status() {
        return known.status();
    }

    /** The status, with the reason why the task waits as its error. */
    TaskStatus explained() {
        return known.explained();
    }

    boolean isProbeable() {
        return known.isProbeable();
    }

    ProbeRecord probes() {
        return known.probes();
    }

    Optional<TaskHandle> handle() {
        return known.handle();
    }

    /** Whether the task and its workload are gone. */
    boolean removed() {
        return known.removed();
    }

    boolean uses(InstalledExecutor executor) {
        return lease.uses(executor);
    }

    /** Thread-safe. */
    void withdraw(Withdrawal reason, boolean holds) {
        known.withdraw(reason, holds);
    }

    /** Makes the next step record the end without the executor. Thread-safe. */
    void endWithEngine() {
        endedWithEngine = true;
    }

    /** Thread-safe. */
    void markEvicted() {
        evicted = true;
    }

    /** Thread-safe. */
    void markAttached() {
        attached = true;
    }

    /** Kills the workload. Thread-safe. */
    void terminate() {
        lease.terminate();
    }

    /** Releases the workload, which keeps running. */
    void release() throws InterruptedException {
        lease.release();
    }

    /** Performs the next step; returns when there may be more to do. */
    void step(Request request) throws IOException, CancelledException, InterruptedException {
        if (lease.installed().filter(held -> !context.executors().present(held)).isPresent()) {
            lease.release();
        }
        try {
            next(request);
        } catch (AbandonedException e) {
            lease.abandon(e.call());
        }
    }

    private void next(Request request) throws IOException, CancelledException, InterruptedException {
        if (request.remove()) {
            removal.remove(request);
            return;
        }
        if (hasOtherAddresses(request.task()) && !removal.discardPrepared(request)) {
            return;
        }
        if (known.adopt(request.task())) {
            update();
        }
        TaskState desired = request.stop() ? TaskState.SHUTDOWN : known.task().getDesiredState();
        boolean stopping = desired.getNumber() >= TaskState.SHUTDOWN_VALUE;
        if (known.ended()) {
            if (lease.installed().isPresent()) {
                // An ended task is kept as history only, which needs neither a thread nor a namespace.
                if (!releaseNamespace(request)) {
                    return;
                }
                lease.release();
            }
            requests.awaitChange(request.version());
        } else if (endedWithEngine) {
            record(Step.AWAIT,
                    new StepOutcome.Exited(
                            new TaskExit(OptionalInt.empty(), TaskExit.ENGINE_STOPPED, known.now(), true)));
        } else if (stopping && known.handle().isEmpty() && !known.mayExist()) {
            known.after(Step.SHUTDOWN, new StepOutcome.Done());
        } else if (binder.complete()) {
            advance(request, desired, lease.controller().orElseThrow());
        } else {
            if (!stopping) {
                requests.awaitTurn(); // after a swap, all tasks of the executor arrive here at once
            }
            binder.attach(request, desired);
        }
    }

    /** Whether the task did not get the addresses that it has waited for. Its prepared workload has them in its hosts file. */
    private boolean hasOtherAddresses(Task next) {
        return AddressWait.is(known.task()) && known.status().getStateValue() < TaskState.STARTING_VALUE
                && !next.getNetworksList().equals(known.task().getNetworksList());
    }

    /**
     * Releases the network of an ended task, also of one that ended while the node was stopped. After a failure, the
     * removal of the task cleans up.
     *
     * @return false when a new request has prevented the call
     */
    private boolean releaseNamespace(Request request) throws AbandonedException, InterruptedException {
        networks().end(known.task());
        context.host().sockets().release(known.task());
        if (!(lease.controller().orElse(null) instanceof OwnNamespace own) || !NodeNetworks.needed(known.task())) {
            return true;
        }
        StepOutcome outcome = requests.perform(request.version(), true, "release namespace", lease, () -> {
            own.releaseNamespace();
            return new StepOutcome.Done();
        });
        return !(outcome instanceof StepOutcome.Cancelled) || requests.now().version() == request.version();
    }

    private void update() throws AbandonedException, InterruptedException {
        Optional<TaskController> controller = lease.controller();
        if (controller.isEmpty()) {
            return;
        }
        Task task = known.task();
        try {
            ExecutorTask mapped = context.map(task,
                    context.container(task, TaskMachine.mayStart(known.status().getState(), task.getDesiredState())));
            lease.promptly("update", () -> {
                controller.get().update(mapped);
                return true;
            });
        } catch (ExecutorException e) {
            LOG.warn("task {}: the executor failed to apply an update of the task: {}", id, e.toString());
        }
    }

    private void advance(Request request, TaskState desired, TaskController controller)
            throws IOException, AbandonedException, InterruptedException {
        Step step = TaskMachine.next(known.status().getState(), desired);
        if (desired == TaskState.READY) {
            waited = true;
        }
        if (step == Step.REST || step == Step.AWAIT) {
            lease.installed().ifPresent(InstalledExecutor::tried);
            requests.settled();
        }
        if (step == Step.REST && known.status().getState() == TaskState.READY) {
            connectAhead(request, controller);
        }
        if (step == Step.REST || (step == Step.AWAIT && !lease.isAwaitDue(() -> requests.nudge(Force.NONE)))) {
            requests.awaitChange(request.version());
            return;
        }
        if ((step == Step.BEGIN_START && waitsForPredecessor()) || (step == Step.START && waitsForClient())
                || ((step == Step.PREPARE || step == Step.START) && waitsForAdmission())) {
            pause(request);
            return;
        }
        StepOutcome outcome = step.verb()
                ? requests.perform(request.version(), step == Step.SHUTDOWN, step.name().toLowerCase(Locale.ROOT),
                        lease,
                        () -> verb(step, controller))
                : new StepOutcome.Done();
        if (outcome instanceof StepOutcome.Done || outcome instanceof StepOutcome.Exited) {
            switch (step) {
                case BEGIN_START -> unstarted = true;
                case PREPARE -> known.at(CrashPoint.WORKLOAD_PREPARED);
                case START -> {
                    known.at(CrashPoint.WORKLOAD_STARTED);
                    context.host().data().started();
                }
                case AWAIT -> known.at(CrashPoint.END_SEEN);
                default -> {
                }
            }
        }
        record(step, outcome);
        switch (outcome) {
            case StepOutcome.Cancelled() -> pause(request);
            case StepOutcome.Failed(String err, boolean temporary) -> {
                String text = step + " failed: " + known.withoutSecrets(err);
                // A temporary problem is retried each second, and logged once.
                if (!temporary || !text.equals(problem)) {
                    LOG.warn("task {}: {}", id, text);
                }
                if (temporary && step == Step.AWAIT && !problem.isEmpty()) {
                    known.unobservedFor(context.retry().multipliedBy(ExecutorBinder.REPORT_AFTER), err);
                }
                problem = text;
                if (temporary) {
                    pause(request);
                }
            }
            default -> problem = "";
        }
    }

    private void record(Step step, StepOutcome outcome) throws IOException, InterruptedException {
        TaskStatus next = TaskMachine.after(known.status(), step, outcome, known.now());
        if (TaskMachine.ended(next.getState())) {
            networks().end(known.task());
            context.host().volumes().release(id);
            if (known.status().getState() == TaskState.RUNNING
                    && lease.installed().filter(executor -> context.host().data().ended(known.task(), executor))
                            .isPresent()) {
                next = LeftFiles.set(next);
            }
        }
        known.to(stop.wasKilled() ? Killed.set(next) : next);
    }

    /**
     * Makes the engine's namespace while the task waits for its predecessor or its restart delay. The order to start does not
     * interrupt this. The start repeats it, and reports a failure.
     */
    private void connectAhead(Request request, TaskController controller)
            throws AbandonedException, InterruptedException {
        if (!connectedAhead && controller instanceof OwnNamespace && NodeNetworks.needed(known.task())) {
            connectedAhead = true;
            requests.perform(request.version(), true, "make namespace", lease, () -> {
                networks().connectAhead(known.task(), controller);
                return new StepOutcome.Done();
            });
        }
    }

    private boolean waitsForAdmission() {
        boolean waits = !context.mayStart().getAsBoolean();
        if (waits) {
            known.complain("waits until a manager has confirmed this node's identity");
        }
        return waits;
    }

    /** No complaint, since that would be a problem of the cluster at each run. */
    private boolean waitsForClient() {
        return !attached && OneOffJobs.is(known.task().getSpec());
    }

    private boolean waitsForPredecessor() {
        Optional<String> former = context.predecessor().apply(known.task());
        former.ifPresent(other -> known.complain("waits until task " + other + " of the same slot has stopped"));
        return former.isPresent();
    }

    private StepOutcome verb(Step step, TaskController controller) throws ExecutorException, InterruptedException {
        switch (step) {
            case PREPARE -> prepare(controller);
            case START -> {
                if (binder.prepareAgain() || wasRemovedDuringWait()) {
                    prepare(controller);
                    binder.prepared();
                }
                if (NamedVolumes.anyMounted(known.task().getSpec())) {
                    checkData();
                }
                context.host().data().adoptAnonymousVolumes(known.task(), executor());
                context.host().volumes().prepare(known.task());
                context.host().sockets().prepare(known.task());
                unstarted = false;
                networks().start(known.task(), controller, TaskMapping.hostPorts(known.task()));
            }
            case AWAIT -> {
                TaskExit exit = controller.await();
                return new StepOutcome.Exited(evicted ? new TaskExit(exit.code(), EVICTED, exit.at(), false) : exit);
            }
            case SHUTDOWN -> stop.stop(executor().executor(), controller);
            default -> throw new IllegalStateException(step + " is not a verb");
        }
        return new StepOutcome.Done();
    }

    /** A prune of the engine removes containers that have not started (rule 6.14.2). */
    private boolean wasRemovedDuringWait() throws ExecutorException {
        Executor executor = executor().executor();
        return unstarted && waited && PluginCode
                .call(() -> executor.recover(known.handle().orElseThrow()) instanceof Recovery.Gone, _ -> false);
    }

    private void checkData() throws ExecutorException, InterruptedException {
        try {
            context.host().data().beforeStart(known.task(), executor(), context.container(known.task(), false),
                    context.wanted());
        } catch (OtherWriterException e) {
            known.noteVolumeWait(ExecutorCall.text(e));
            throw e;
        }
    }

    private void prepare(TaskController controller) throws ExecutorException, InterruptedException {
        if (NamedVolumes.anyMounted(known.task().getSpec())) {
            context.host().data().beforePrepare(known.task(), executor());
        }
        context.host().volumes().prepare(known.task());
        context.host().sockets().prepare(known.task());
        context.host().images().await(known.task());
        Optional<InstalledExecutor> used = lease.installed();
        Runnable prepared = used.isEmpty() ? () -> {}
                : context.host().leftovers().preparing(known.task(), used.get().executor());
        try {
            networks().prepare(known.task(), controller);
        } finally {
            prepared.run();
        }
    }

    private InstalledExecutor executor() throws ExecutorException {
        return lease.installed()
                .orElseThrow(
                        () -> ExecutorException.temporary("its executor was uninstalled, waiting for a replacement"));
    }

    private NodeNetworks networks() {
        return context.host().networks();
    }

    /** Called when the journal cannot be written: the task does not start until it can. */
    void journalFailed(IOException cause) {
        known.journalFailed(cause);
    }

    /** Waits for the retry interval, unless the task is to do something else already. */
    void pause(Request request) throws InterruptedException {
        waited = true;
        requests.awaitChange(request.version(), context.retry());
    }
}
