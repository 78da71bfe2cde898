package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.ExecutorCall;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.task.RunnerRequests.Request;
import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskExit;
import io.osmia.api.executor.TaskHandle;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a task to an executor: gets a controller for a new workload, or finds an existing one again. */
final class ExecutorBinder {

    private static final Logger LOG = LoggerFactory.getLogger(ExecutorBinder.class);

    /** How long an executor may be missing or fail before the task's status mentions it, in retry intervals. */
    static final int REPORT_AFTER = 10;

    /** Longest pause between two queries for the state of a workload, in retry intervals. */
    private static final int LONGEST_PAUSE = 5;

    private final TaskRecord known;
    private final RunnerContext context;
    private final RunnerRequests requests;
    private final ExecutorLease lease;

    private int failed;
    private boolean asking;
    private int asked;
    private boolean prepareAgain;

    /**
     * @param known the task's record
     */
    ExecutorBinder(TaskRecord known, RunnerContext context, RunnerRequests requests, ExecutorLease lease) {
        this.known = known;
        this.context = context;
        this.requests = requests;
        this.lease = lease;
    }

    /** Whether there is a controller, and the state of its workload is known. */
    boolean complete() {
        return !asking && lease.controller().isPresent();
    }

    /** Whether a workload that was prepared is gone, so that it has to be prepared again. */
    boolean prepareAgain() {
        return prepareAgain;
    }

    void prepared() {
        prepareAgain = false;
    }

    /** Connects to the executor, or waits until the next attempt. */
    void attach(Request request, TaskState desired) throws IOException, CancelledException, InterruptedException {
        @Nullable TaskHandle handle = known.handle().orElse(null);
        Optional<ExecutorRegistry.Offer> offer = handle == null
                ? context.host().choice().forTask(known.task())
                : context.executors().forHandle(handle);
        if (offer.isEmpty()) {
            awaitExecutor(request, handle == null
                    ? context.host().choice().lack(known.task())
                    : context.host().choice().lack(handle));
            return;
        }
        boolean fresh = handle == null && !known.mayExist();
        asking = asking && lease.controller().isPresent();
        if (!asking && !begin(offer.get())) {
            return;
        }
        boolean attached = false;
        boolean abandoned = false;
        try {
            offer.get().installed().enter();
            attached =
                    (asking || resolve(request, desired, offer.get(), handle))
                            && (fresh ? accept() : resume(request, desired));
        } catch (AbandonedException e) {
            abandoned = true;
            throw e;
        } finally {
            if (!attached && !abandoned && !asking) {
                lease.release();
            }
        }
        if (asking) {
            requests.awaitChange(request.version(), context.retry().multipliedBy(Math.min(asked, LONGEST_PAUSE)));
        } else if (!attached && !known.ended()) {
            requests.awaitChange(request.version(), context.retry());
        }
    }

    /** Marks the executor as in use by this task; false when it has just left. */
    boolean begin(ExecutorRegistry.Offer offer) throws InterruptedException {
        lease.begin(offer.installed());
        // The order matters (first hold, then check): either this thread sees that the executor has left, or the thread
        // that removes the executor sees that this task holds it.
        boolean present = context.executors().present(offer.installed());
        if (!present) {
            lease.release();
        }
        return present;
    }

    /**
     * Waits for an executor to arrive. While a node starts or an executor is replaced, that takes a moment only; after
     * a longer wait the task's status says what is missing.
     */
    void awaitExecutor(Request request, String text) throws InterruptedException {
        requests.awaitChange(request.version(), context.retry().multipliedBy(REPORT_AFTER));
        if (requests.now().version() == request.version() && !context.executors().changing()) {
            known.lacksController(context.executors().trouble(known.handle().orElse(null)).orElse(text));
        }
    }

    private boolean resolve(Request request, TaskState desired, ExecutorRegistry.Offer offer,
            @Nullable TaskHandle handle)
            throws IOException, CancelledException, InterruptedException {
        boolean check = known.status().getStateValue() < TaskState.STARTING_VALUE;
        boolean starts = TaskMachine.mayStart(known.status().getState(), desired);
        try {
            HandleAndController resolution = requests.call(
                    request.version(), false, "handle", lease,
                    () -> HandleAndController.of(context, known.task(), offer, handle, check, starts));
            failed = 0;
            lease.take(resolution.controller());
            if (handle == null) {
                known.made(resolution.handle(), starts);
            }
            return true;
        } catch (ExecutorException e) {
            if (!e.temporary()) {
                LOG.warn("task {}: cannot be run: {}", known.id(),
                        known.withoutSecrets(String.valueOf(e.getMessage())));
                known.to(TaskMachine.unresolved(known.status(), ExecutorCall.text(e), known.now()));
            } else if (++failed < REPORT_AFTER) {
                known.trouble(ExecutorCall.text(e));
            } else {
                known.lacksController(ExecutorCall.text(e));
            }
            return false;
        }
    }

    private boolean accept() throws IOException, InterruptedException {
        if (known.status().getStateValue() < TaskState.ACCEPTED_VALUE) {
            known.after(Step.ACCEPT, new StepOutcome.Done());
        }
        return true;
    }

    /**
     * Asks the executor for the state of the workload. False when the state cannot be told now; the executor is then
     * kept, to be asked again.
     */
    private boolean resume(Request request, TaskState desired)
            throws IOException, CancelledException, InterruptedException {
        TaskHandle handle = known.handle().orElseThrow();
        Executor executor = lease.installed().orElseThrow().executor();
        Recovery recovery;
        try {
            recovery = requests.call(request.version(), false, "recover", lease, () -> executor.recover(handle));
        } catch (ExecutorException e) {
            recovery = new Recovery.Unknown(ExecutorCall.text(e));
        }
        if (recovery instanceof Recovery.Unknown(String why)) {
            String text = "the state of its workload is not known, asking again: " + why;
            known.trouble(text);
            context.host().choice().expect(handle.executorKind());
            asked = asking ? asked + 1 : 1;
            asking = true;
            if (asked >= REPORT_AFTER) {
                known.lacksController(text);
            }
            return false;
        }
        asking = false;
        LOG.info("task {}: taken over in state {}, found {}", known.id(), known.status().getState(),
                known.withoutSecrets(recovery.toString()));
        prepareAgain = recovery instanceof Recovery.Gone;
        if (recovery instanceof Recovery.Exited(TaskExit exit) && exit.code().equals(OptionalInt.of(0))
                && context.journal().hasRebootedSince(exit.at())) {
            recovery = new Recovery.Exited(new TaskExit(OptionalInt.empty(), Withdrawal.REBOOTED.text, exit.at()));
        }
        known.to(TaskMachine.recovered(known.status(), recovery, desired, known.now()));
        known.observed();
        if (recovery instanceof Recovery.Running || recovery instanceof Recovery.Starting) {
            known.withdraw(Withdrawal.REBOOTED, false);
        }
        return true;
    }
}
