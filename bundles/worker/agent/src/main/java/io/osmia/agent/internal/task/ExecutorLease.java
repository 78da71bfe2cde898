package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.ExecutorCall;
import io.osmia.agent.internal.hosting.ExecutorThread;
import io.osmia.agent.internal.hosting.InstalledExecutor;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExitNotice;
import io.osmia.api.executor.TaskController;
import io.osmia.pluginhost.PluginCode;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The executor that a runner uses, with its controller and thread. Changed only by the runner's thread; other threads
 * may ask which executor it is.
 */
final class ExecutorLease {

    private static final Logger LOG = LoggerFactory.getLogger(ExecutorLease.class);

    private final String taskId;
    private final Runnable released;
    private volatile @Nullable InstalledExecutor installed;
    private volatile @Nullable TaskController controller;
    private @Nullable ExecutorThread executorThread;

    /** Whether the controller has given its {@link ExitNotice}; null until it was asked for one. */
    private @Nullable AtomicBoolean noticed;

    /**
     * @param released called after the executor was released
     */
    ExecutorLease(String taskId, Runnable released) {
        this.taskId = taskId;
        this.released = released;
    }

    boolean uses(InstalledExecutor other) {
        return installed == other;
    }

    Optional<InstalledExecutor> installed() {
        return Optional.ofNullable(installed);
    }

    Optional<TaskController> controller() {
        return Optional.ofNullable(controller);
    }

    /** Records the executor as in use; call it before the first call of the executor. */
    void begin(InstalledExecutor used) {
        installed = used;
        executorThread = new ExecutorThread("executor-" + taskId);
    }

    /** The thread to call the executor on; only valid between begin and release. */
    ExecutorThread executorThread() {
        return Objects.requireNonNull(executorThread, "nothing is held");
    }

    /** Makes a call of the executor in use. */
    <T> ExecutorCall<T> call(String what, ExecutorCall.Verb<T> verb, Runnable over) {
        return Objects.requireNonNull(installed, "nothing is held").call(what + " of task " + taskId, verb, over);
    }

    void take(TaskController made) {
        controller = made;
        noticed = null;
    }

    /**
     * Whether it is time to call {@link TaskController#await}: at once, unless the controller has an {@link ExitNotice}.
     *
     * @param then called when the notice arrives, on any thread
     */
    boolean isAwaitDue(Runnable then) throws AbandonedException, InterruptedException {
        if (!(controller instanceof ExitNotice notice)) {
            return true;
        }
        if (noticed != null) {
            return noticed.get();
        }
        AtomicBoolean arrived = new AtomicBoolean();
        noticed = arrived;
        try {
            promptly("exit notice", () -> notice.exitNotice().whenComplete((_, _) -> {
                arrived.set(true);
                then.run();
            }));
        } catch (ExecutorException e) {
            LOG.warn("task {}: its executor failed to set up the notification of the task's exit: {}",
                    taskId, e.toString());
            arrived.set(true);
        }
        return arrived.get();
    }

    /**
     * Calls the executor and waits for the answer, which must be quick.
     *
     * @throws AbandonedException when the call does not return in time
     */
    <T> @Nullable T promptly(String what, ExecutorCall.Verb<T> verb)
            throws ExecutorException, AbandonedException, InterruptedException {
        ExecutorCall<T> call = call(what, verb, () -> {});
        executorThread().run(call);
        if (!call.await(InstalledExecutor.PROMPT.toNanos())) {
            call.cancel();
            throw new AbandonedException(call);
        }
        return call.outcome();
    }

    /** Kills the workload. Called from other threads; the runner then sees the workload end. */
    void terminate() {
        TaskController held = controller;
        if (held == null) {
            return;
        }
        PluginCode.failureOf(held::terminate).ifPresent(e -> {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            } else {
                LOG.warn("task {}: cannot be killed: {}", taskId, e.toString());
            }
        });
    }

    /** Closes the controller and releases the executor; the workload keeps running. */
    void release() throws InterruptedException {
        TaskController former = controller;
        controller = null;
        try {
            if (former != null) {
                promptly("close", () -> {
                    former.close();
                    return true;
                });
            }
        } catch (ExecutorException e) {
            LOG.warn("task {}: its controller did not close cleanly: {}", taskId, e.toString());
        } catch (AbandonedException e) {
            giveUp(e.call());
        } finally {
            end();
        }
    }

    /** Stops using the executor, because this call does not return. */
    void abandon(ExecutorCall<?> call) {
        TaskController former = controller;
        controller = null;
        if (former != null) {
            // If the stuck call returns after all, the controller is closed.
            executorThread().run(new ExecutorCall<>("close of task " + taskId, () -> {
                former.close();
                return true;
            }, () -> {}));
        }
        giveUp(call);
        end();
    }

    private void giveUp(ExecutorCall<?> call) {
        Objects.requireNonNull(installed, "nothing is held").giveUp(call);
    }

    private void end() {
        installed().ifPresent(InstalledExecutor::tried);
        ExecutorThread used = executorThread;
        if (used != null) {
            used.close();
        }
        executorThread = null;
        installed = null;
        released.run();
    }
}
