package io.osmia.agent.internal.task;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.MoreExecutors;
import io.osmia.agent.TaskFreezes;
import io.osmia.agent.internal.hosting.ExecutorCall;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskFreezer;
import io.osmia.api.executor.TaskHandle;
import io.osmia.roles.loops.Defects;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pauses of this node's tasks. The journal has a marker for each frozen task, so that the next process of the node thaws it.
 * Thread-safe.
 */
public final class FrozenTasks implements TaskFreezes, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FrozenTasks.class);
    private static final Duration CALL = Duration.ofSeconds(30);
    private static final Duration RETRY = Duration.ofMillis(200);
    private static final Duration CLOSING = Duration.ofSeconds(5);

    private final RunnerContext context;
    private final Map<String, TaskRunner> runners;
    private final Map<String, Pause> pauses = new ConcurrentHashMap<>();
    /** The ids of the tasks that belong to a pause. */
    private final Set<String> taken = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("task-freeze").factory());

    /** @param unstarted the tasks that have no workload to freeze yet */
    private record Pause(List<TaskRunner> running, List<String> unstarted, long begun,
            CompletableFuture<Boolean> inTime,
            List<Future<?>> thawed) {}

    FrozenTasks(RunnerContext context, Map<String, TaskRunner> runners) {
        this.context = context;
        this.runners = runners;
    }

    /** Thaws the tasks that the node's former process has left frozen. Call it before their probes begin. */
    void resume() {
        for (TaskRunner runner : runners.values()) {
            if (context.journal().isFrozen(runner.id()) && taken.add(runner.id())) {
                runner.probes().suspend(true);
                threads.execute(() -> release(runner));
            }
        }
    }

    @Override
    public void requireSupport(List<String> taskIds) throws ExecutorException {
        for (TaskRunner runner : running(taskIds)) {
            offer(runner);
        }
    }

    @Override
    public void freeze(String pauseId, List<String> taskIds, Duration limit)
            throws ExecutorException, InterruptedException {
        List<String> unstarted = taskIds.stream().filter(this::isUnstarted).toList();
        List<TaskRunner> running = running(taskIds.stream().filter(id -> !unstarted.contains(id)).toList());
        CompletableFuture<Boolean> inTime =
                new CompletableFuture<Boolean>().completeOnTimeout(false, limit.toNanos(), TimeUnit.NANOSECONDS);
        long begun = System.nanoTime();
        List<CompletableFuture<Boolean>> frozen = new ArrayList<>();
        List<Future<?>> thawed = new ArrayList<>();
        for (TaskRunner runner : running) {
            CompletableFuture<Boolean> one = new CompletableFuture<>();
            frozen.add(one);
            thawed.add(threads.submit(() -> hold(runner, one, inTime)));
        }
        try {
            for (CompletableFuture<Boolean> one : frozen) {
                one.get();
            }
        } catch (ExecutionException e) {
            inTime.complete(false);
            throw ExecutorException.temporary(String.valueOf(Throwables.getRootCause(e).getMessage()));
        }
        pauses.values().removeIf(former -> former.inTime().isDone());
        pauses.put(pauseId, new Pause(running, unstarted, begun, inTime, thawed));
    }

    /** Keeps one task frozen until the pause ends. */
    private void hold(TaskRunner runner, CompletableFuture<Boolean> frozen, CompletableFuture<Boolean> end) {
        if (!taken.add(runner.id())) {
            frozen.completeExceptionally(
                    ExecutorException.temporary("task " + runner.id() + " is paused for another backup"));
            return;
        }
        try {
            runner.probes().suspend(true);
            context.journal().frozen(runner.id());
            call(runner, "freeze", TaskFreezer::freeze);
            frozen.complete(true);
            end.join();
        } catch (ExecutorException | IOException | InterruptedException | RuntimeException e) {
            frozen.completeExceptionally(e);
        } finally {
            release(runner);
        }
    }

    @Override
    public Duration thaw(String pauseId) throws ExecutorException, InterruptedException {
        Pause pause = pauses.remove(pauseId);
        if (pause == null || !pause.inTime().complete(true)) {
            throw ExecutorException.temporary("the pause has reached its time limit");
        }
        // An executor thaws a workload to stop it.
        if (!pause.unstarted().stream().allMatch(this::isUnstarted)
                || pause.running().stream().anyMatch(TaskRunner::ending)) {
            throw ExecutorException.temporary("a task has started or stopped during the pause");
        }
        try {
            for (Future<?> one : pause.thawed()) {
                one.get(CALL.toSeconds(), TimeUnit.SECONDS);
            }
        } catch (ExecutionException | TimeoutException e) {
            throw ExecutorException.temporary("a task is still paused; see the log of its node");
        }
        return pause.running().isEmpty() ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - pause.begun());
    }

    /** Tries until the task is thawed or gone. Its executor may be away, as after a start of the node. */
    private void release(TaskRunner runner) {
        long began = System.nanoTime();
        boolean logged = false;
        try {
            while (!runner.removed() && !TaskMachine.ended(runner.status().getState())) {
                try {
                    call(runner, "thaw", TaskFreezer::thaw);
                    break;
                } catch (ExecutorException e) {
                    if (System.nanoTime() - began > CALL.toNanos()) {
                        Defects.recurs("task " + runner.id() + " is still paused after a backup", CALL);
                        if (!logged) {
                            logged = true;
                            LOG.error("task {} is still paused after a backup: {}", runner.id(), ExecutorCall.text(e));
                        }
                    }
                    Thread.sleep(RETRY);
                }
            }
            context.journal().thawed(runner.id());
        } catch (IOException e) {
            LOG.debug("task {} is thawed once more when the node starts: {}", runner.id(), e.toString());
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
        runner.probes().suspend(false);
        taken.remove(runner.id());
    }

    private interface Verb {
        void call(TaskFreezer freezer, TaskHandle handle) throws ExecutorException, InterruptedException;
    }

    private void call(TaskRunner runner, String what, Verb verb) throws ExecutorException, InterruptedException {
        ExecutorRegistry.Offer offer = offer(runner);
        offer.installed().ask(what, CALL, () -> {
            verb.call((TaskFreezer) offer.executor(), runner.handle().orElseThrow());
            return true;
        });
    }

    private ExecutorRegistry.Offer offer(TaskRunner runner) throws ExecutorException {
        ExecutorRegistry.Offer offer = runner.handle().flatMap(context.executors()::forHandle)
                .orElseThrow(
                        () -> ExecutorException.temporary("the executor of task " + runner.id() + " is not installed"));
        if (!(offer.executor() instanceof TaskFreezer)) {
            throw ExecutorException.permanent("executor " + offer.description().kind() + " cannot pause tasks");
        }
        return offer;
    }

    private List<TaskRunner> running(List<String> taskIds) {
        return taskIds.stream().filter(id -> !isUnstarted(id)).flatMap(id -> Stream.ofNullable(runners.get(id)))
                .filter(runner -> !TaskMachine.ended(runner.status().getState())).toList();
    }

    /** STARTING is recorded before a workload starts. */
    private boolean isUnstarted(String taskId) {
        return !(runners.get(taskId) instanceof TaskRunner runner)
                || runner.status().getStateValue() < TaskState.STARTING_VALUE;
    }

    /** Ends all pauses, and gives the executors a moment to thaw. */
    @Override
    public void close() {
        pauses.values().forEach(pause -> pause.inTime().complete(false));
        MoreExecutors.shutdownAndAwaitTermination(threads, CLOSING);
    }
}
