package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.ExecutorCall;
import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExit;
import io.osmia.pluginhost.PluginCode;
import io.osmia.roles.loops.Defects;
import io.osmia.settings.StopDelay;
import io.osmia.settings.UpdateTimes;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops the workload of a task. Its end is only reported when it has ended, since the manager then forgets it (rule 6.14.15). */
final class TaskStop {

    private static final Logger LOG = LoggerFactory.getLogger(TaskStop.class);
    private static final OptionalInt SIGKILL = OptionalInt.of(128 + 9);

    private final TaskRecord known;
    private final RunnerContext context;
    private volatile boolean killed;

    TaskStop(TaskRecord known, RunnerContext context) {
        this.known = known;
        this.context = context;
    }

    /** Whether the workload has not ended by its stop signal. Thread-safe. */
    boolean wasKilled() {
        return killed;
    }

    /** @throws ExecutorException temporary, while the workload may still run */
    void stop(Executor executor, TaskController controller) throws ExecutorException, InterruptedException {
        if (known.status().getState() == TaskState.RUNNING) {
            context.host().networks().drain(known.task());
        }
        Instant limit = known.now().plus(UpdateTimes.gracePeriod(known.task().getSpec()));
        Optional<ExecutorException> failure = failureOf(controller::shutdown);
        if (failure.isEmpty()) {
            killed = known.now().isAfter(limit) && recover(executor) instanceof Recovery.Exited(TaskExit exit)
                    && exit.code().equals(SIGKILL);
        } else if (failure.get().temporary()) {
            throw unstopped(failure.get());
        } else if (recover(executor) instanceof Recovery found && !hasEnded(found)) {
            if (failureOf(controller::terminate).isPresent()) {
                throw unstopped(failure.get());
            }
            LOG.warn("task {}: is killed, because its stop has failed: {}", known.id(),
                    known.withoutSecrets(ExecutorCall.text(failure.get())));
            killed = true;
        }
    }

    private static Optional<ExecutorException> failureOf(PluginCode.Action verb) throws InterruptedException {
        return switch (PluginCode.failureOf(verb).orElse(null)) {
            case null -> Optional.empty();
            case InterruptedException cancelled -> throw cancelled;
            case ExecutorException known -> Optional.of(known);
            case Throwable bug -> Optional.of(new ExecutorException(bug.toString(), false, bug));
        };
    }

    private Recovery recover(Executor executor) {
        return PluginCode.call(() -> executor.recover(known.handle().orElseThrow()),
                thrown -> new Recovery.Unknown(thrown.toString()));
    }

    private static boolean hasEnded(Recovery found) {
        return found instanceof Recovery.Exited || found instanceof Recovery.Gone || found instanceof Recovery.Prepared;
    }

    private ExecutorException unstopped(ExecutorException cause) {
        reportLeftover(known, context, "stop");
        return new ExecutorException(ExecutorCall.text(cause), true, cause);
    }

    /** Makes it a problem of the node, since the task's service may be gone. */
    static void reportLeftover(TaskRecord known, RunnerContext context, String verb) {
        String service = known.task().getServiceAnnotations().getName();
        Defects.recurs("executor " + known.handle().orElseThrow().executorKind() + " cannot " + verb + " a task"
                + (service.isEmpty() ? "" : " of " + service),
                context.retry().plus(UpdateTimes.gracePeriod(known.task().getSpec())).plus(StopDelay.USUAL));
    }
}
