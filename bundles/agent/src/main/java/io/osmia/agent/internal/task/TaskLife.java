package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.InstalledExecutor;
import io.osmia.agent.internal.hosting.NodeNetworks;
import io.osmia.agent.internal.journal.JournalEntry;
import io.osmia.agent.internal.task.Wishes.Wish;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.OwnNamespace;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskHandle;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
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
final class TaskLife {

    private static final Logger LOG = LoggerFactory.getLogger(TaskLife.class);

    private final String id;
    private final RunnerContext context;
    private final Wishes wishes;
    private final Hold hold;
    private final TaskRecord known;
    private final Attachment attachment;
    private final Removal removal;
    /** The last temporary problem; empty when there is none. */
    private String problem = "";

    /**
     * @param entry the task's journal entry
     * @param journalled whether the entry is on disk already
     * @param changed called after each change that other threads can see
     */
    TaskLife(JournalEntry entry, boolean journalled, RunnerContext context, Wishes wishes, Runnable changed) {
        this.id = entry.task().getId();
        this.context = context;
        this.wishes = wishes;
        this.hold = new Hold(id, changed);
        this.known = new TaskRecord(entry, journalled, context, hold, changed);
        this.attachment = new Attachment(known, context, wishes, hold);
        this.removal = new Removal(known, context, wishes, hold, attachment);
    }

    Task task() {
        return known.task();
    }

    TaskStatus status() {
        return known.status();
    }

    /** The status with what the task waits for. */
    TaskStatus explained() {
        return known.explained();
    }

    Optional<TaskHandle> handle() {
        return known.handle();
    }

    /** Whether the task and its workload are gone. */
    boolean removed() {
        return known.removed();
    }

    boolean uses(InstalledExecutor executor) {
        return hold.uses(executor);
    }

    /** Kills the workload. Thread-safe. */
    void terminate() {
        hold.terminate();
    }

    /** Releases the workload, which keeps running. */
    void release() throws InterruptedException {
        hold.release();
    }

    /** Performs the next step; returns when there may be more to do. */
    void step(Wish wish) throws IOException, CancelledException, InterruptedException {
        if (hold.installed().filter(held -> !context.executors().present(held)).isPresent()) {
            hold.release();
        }
        try {
            next(wish);
        } catch (AbandonedException e) {
            hold.abandon(e.call());
        }
    }

    private void next(Wish wish) throws IOException, CancelledException, InterruptedException {
        if (wish.remove()) {
            removal.remove(wish);
            return;
        }
        if (known.adopt(wish.task())) {
            update();
        }
        TaskState desired = wish.stop() ? TaskState.SHUTDOWN : known.task().getDesiredState();
        boolean stopping = desired.getNumber() >= TaskState.SHUTDOWN_VALUE;
        if (known.ended()) {
            if (hold.installed().isPresent()) {
                // An ended task is kept as history only, which needs neither a thread nor a namespace.
                if (!releaseNamespace(wish)) {
                    return;
                }
                hold.release();
            }
            wishes.awaitChange(wish.version());
        } else if (stopping && known.handle().isEmpty() && !known.mayExist()) {
            known.after(Step.SHUTDOWN, new StepOutcome.Done());
        } else if (attachment.complete()) {
            advance(wish, desired, hold.controller().orElseThrow());
        } else {
            attachment.attach(wish, desired);
        }
    }

    /**
     * Also disconnects a task that ended while the node was stopped. After a failure the removal of the task does the rest.
     *
     * @return false when a new request has prevented the call
     */
    private boolean releaseNamespace(Wish wish) throws AbandonedException, InterruptedException {
        networks().end(known.task());
        if (!(hold.controller().orElse(null) instanceof OwnNamespace own) || !NodeNetworks.needed(known.task())) {
            return true;
        }
        StepOutcome outcome = wishes.perform(wish.version(), true, "release namespace", hold, () -> {
            own.releaseNamespace();
            return new StepOutcome.Done();
        });
        return !(outcome instanceof StepOutcome.Cancelled) || wishes.now().version() == wish.version();
    }

    private void update() throws AbandonedException, InterruptedException {
        Optional<TaskController> controller = hold.controller();
        if (controller.isEmpty()) {
            return;
        }
        Task task = known.task();
        try {
            ExecutorTask mapped = context.map(task);
            hold.promptly("update", () -> {
                controller.get().update(mapped);
                return true;
            });
        } catch (ExecutorException e) {
            LOG.warn("task {}: the executor did not take over the changed task: {}", id, e.toString());
        }
    }

    private void advance(Wish wish, TaskState desired, TaskController controller)
            throws IOException, AbandonedException, InterruptedException {
        Step step = TaskMachine.next(known.status().getState(), desired);
        if (step == Step.REST || step == Step.AWAIT) {
            hold.installed().ifPresent(InstalledExecutor::tried);
            wishes.settled();
        }
        if (step == Step.REST) {
            wishes.awaitChange(wish.version());
            return;
        }
        if (step == Step.BEGIN_START && waitsForPredecessor()) {
            pause(wish);
            return;
        }
        StepOutcome outcome = step.verb()
                ? wishes.perform(wish.version(), step == Step.SHUTDOWN, step.name().toLowerCase(Locale.ROOT), hold,
                        () -> verb(step, controller))
                : new StepOutcome.Done();
        if (outcome instanceof StepOutcome.Done || outcome instanceof StepOutcome.Exited) {
            switch (step) {
                case PREPARE -> known.at(CrashPoint.WORKLOAD_PREPARED);
                case START -> known.at(CrashPoint.WORKLOAD_STARTED);
                case AWAIT -> known.at(CrashPoint.END_SEEN);
                default -> {
                }
            }
        }
        if (TaskMachine.ended(TaskMachine.after(known.status(), step, outcome, known.now()).getState())) {
            networks().end(known.task());
            context.executors().volumes().release(id);
        }
        known.after(step, outcome);
        switch (outcome) {
            case StepOutcome.Cancelled() -> pause(wish);
            case StepOutcome.Failed(String err, boolean temporary) -> {
                String text = step + " failed: " + err;
                // A temporary problem is retried each second, and logged once.
                if (!temporary || !text.equals(problem)) {
                    LOG.warn("task {}: {}", id, text);
                }
                problem = text;
                if (temporary) {
                    pause(wish);
                }
            }
            default -> problem = "";
        }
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
                if (attachment.prepareAgain()) {
                    prepare(controller);
                    attachment.prepared();
                }
                context.executors().volumes().prepare(known.task());
                networks().start(known.task(), controller, TaskMapping.hostPorts(known.task()));
                controller.start();
            }
            case AWAIT -> {
                return new StepOutcome.Exited(controller.await());
            }
            case SHUTDOWN -> {
                if (known.status().getState() == TaskState.RUNNING) {
                    networks().drain(known.task());
                }
                controller.shutdown();
            }
            default -> throw new IllegalStateException(step + " is not a verb");
        }
        return new StepOutcome.Done();
    }

    private void prepare(TaskController controller) throws ExecutorException, InterruptedException {
        context.executors().volumes().prepare(known.task());
        networks().prepare(known.task(), controller);
        controller.prepare();
    }

    private NodeNetworks networks() {
        return context.executors().networks();
    }

    /** Called when the journal cannot be written: the task makes no progress until it can. */
    void journalFailed(IOException cause) {
        known.journalFailed(cause);
    }

    /** Waits for the retry interval, unless the task is to do something else already. */
    void pause(Wish wish) throws InterruptedException {
        wishes.awaitChange(wish.version(), context.retry());
    }
}
