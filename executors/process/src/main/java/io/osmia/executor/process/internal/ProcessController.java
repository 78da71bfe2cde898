package io.osmia.executor.process.internal;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.ExitNotice;
import io.osmia.api.executor.Health;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExit;
import io.osmia.executor.process.internal.TaskFiles.Run;
import io.osmia.executor.shared.SignalNumbers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Controls one task's process. All of its state is on disk, so a new object can replace this one at any time. */
final class ProcessController implements TaskController, ExitNotice {

    private static final Duration START_BOUND = Duration.ofSeconds(30);
    private static final Duration PATIENCE = Duration.ofSeconds(1);
    private static final Duration KILL_BOUND = Duration.ofSeconds(30);

    private final ProcessParts host;
    private final HealthChecks health;
    private final String id;
    private volatile ExecutorTask task;
    private volatile ProcessSpec spec;

    ProcessController(ProcessParts host, HealthChecks health, ExecutorTask task) throws ExecutorException {
        this.host = host;
        this.health = health;
        this.id = task.id();
        this.task = task;
        this.spec = ProcessSpec.of(task);
    }

    @Override
    public void prepare() throws ExecutorException, InterruptedException {
        if (host.files().prepared(id)) {
            return;
        }
        try {
            if (schedule().isPresent()) {
                host.files().setHealth(id, Health.STARTING);
            }
            if (host.isolates()) {
                prepareIsolated();
                return;
            }
            host.users().become(spec.user());
            Commands.check(spec);
            boolean others = !spec.user().isEmpty() && host.users().root();
            host.files().prepare(id, work -> {
                if (others) {
                    host.own(work, spec.user());
                }
            });
        } catch (IOException e) {
            throw Failures.of("task " + id + ": cannot make its folder", e);
        }
    }

    private void prepareIsolated() throws ExecutorException, IOException, InterruptedException {
        HostUsers.Ids ids = host.users().ids(spec.user(), task.workload().groups());
        if (task.workload().mounts().isEmpty()) {
            // The command is only checked for a task without mounts, since it may be in one of the mounts.
            Commands.check(spec);
        }
        host.isolation().prepare(task, spec, ids);
    }

    @Override
    public void start() throws ExecutorException, InterruptedException {
        try {
            if (host.isolation().waits(id) && !host.supervisor().isAlive(id) && host.files().begun(id)) {
                host.isolation().begin(id);
            }
            if (host.files().exit(id).isPresent()) {
                return;
            }
            if (host.files().run(id).isEmpty()) {
                launch();
                // The process may end, or its supervisor be killed, before the process ids are written. So the end has
                // to be awaited too.
                wait(CompletableFuture.anyOf(host.watch().started(id), host.watch().ended(id)), START_BOUND);
            }
            adopt();
            if (schedule().isPresent()) {
                awaitHealth();
            }
        } catch (TimeoutException e) {
            throw new ExecutorException(
                    "osmia/host: task " + id + ": its supervisor did not report within " + START_BOUND.toSeconds()
                            + " s",
                    true,
                    e);
        } catch (IOException e) {
            throw Failures.of("task " + id + ": cannot start", e);
        }
    }

    private void launch() throws IOException, ExecutorException, InterruptedException {
        try (StartLock lock = StartLock.take(host.files().startLock(id))) {
            boolean first = lock.first();
            // Checks for the file first, because that avoids a search through all processes; and again afterwards,
            // because it may have been written during the search.
            if (!host.files().begun(id)
                    && (first || (!host.supervisor().isAlive(id) && !host.files().begun(id)))) {
                if (host.isolation().covers(id)) {
                    host.isolation().start(task);
                    return;
                }
                List<Path> procs =
                        host.cgroups().create(id, task.resources().limits(), task.workload().pidsLimit());
                host.outputWatch().cover(id);
                host.supervisor().start(id, spec, host.users().become(spec.user()), procs,
                        host.cgroups().supervisorPrefix());
            }
        }
    }

    /** Sets up what a started task needs from this executor, also if an earlier one has started it. May be repeated. */
    private void adopt() {
        if (!host.isolation().covers(id)) {
            host.outputWatch().cover(id);
        }
        host.shutdownStop().cover(id, spec.stopSignal(), task.workload().stopGracePeriod(), host.cgroups());
        host.cgroups().restoreLimits(id, task.resources().limits(), task.workload().pidsLimit());
    }

    /** Health checks run in {@link #await}, so a task that has one gets its notice at once. */
    @Override
    public CompletionStage<?> exitNotice() {
        adopt();
        try {
            return schedule().isEmpty() && host.files().prepared(id)
                    ? host.watch().ended(id)
                    : CompletableFuture.completedStage(true);
        } catch (IOException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    @Override
    public TaskExit await() throws ExecutorException, InterruptedException {
        if (!host.files().prepared(id)) {
            throw ProcessSpec.refused("task " + id + " does not exist on this node");
        }
        try {
            TaskExit exit = awaitEnd();
            // Also ends the remaining child processes.
            killTree();
            return exit;
        } catch (TimeoutException e) {
            throw new ExecutorException("osmia/host: task " + id + ": still running", true, e);
        } catch (IOException e) {
            throw Failures.of("task " + id + ": cannot wait", e);
        }
    }

    private Optional<HealthSchedule> schedule() {
        return HealthSchedule.of(task.workload().healthCheck());
    }

    /**
     * Waits until the task is healthy. An unhealthy task is stopped; a task that ends before that was never healthy.
     */
    private void awaitHealth() throws ExecutorException, IOException, InterruptedException {
        while (host.files().health(id) != Health.HEALTHY) {
            Optional<TaskExit> exit = endOrCheck();
            if (exit.isPresent() && exit.get().message().startsWith(TaskExit.UNHEALTHY)) {
                throw ProcessSpec.refused("task " + id + ": " + exit.get().message());
            }
            if (exit.isPresent()) {
                if (exit.get().code().equals(OptionalInt.of(0))) {
                    return;
                }
                String code = exit.get().code().isPresent() ? " with code " + exit.get().code().getAsInt() : "";
                throw ProcessSpec.refused("task " + id + ": it exited" + code + " before it was healthy");
            }
        }
    }

    private TaskExit awaitEnd() throws ExecutorException, IOException, InterruptedException, TimeoutException {
        while (schedule().isPresent()) {
            Optional<TaskExit> exit = endOrCheck();
            if (exit.isPresent()) {
                return exit.get();
            }
        }
        return wait(host.watch().ended(id), Duration.ofDays(10_000));
    }

    /**
     * Waits for the end of the task until the next health check is due, then runs the check. An unhealthy task is
     * stopped.
     */
    private Optional<TaskExit> endOrCheck() throws ExecutorException, IOException, InterruptedException {
        CompletableFuture<TaskExit> ended = host.watch().ended(id);
        Optional<Run> run = host.files().run(id);
        HealthSchedule schedule = schedule().orElseThrow();
        Instant startedAt = status().startedAt();
        try {
            return Optional.of(wait(ended, run.isEmpty() ? PATIENCE : health.untilDue(id, schedule, startedAt)));
        } catch (TimeoutException e) {
            if (run.isPresent() && health.look(id, schedule, run.get(), startedAt) == Health.UNHEALTHY) {
                shutdown();
                return host.exits().of(id);
            }
            return Optional.empty();
        }
    }

    @Override
    public void shutdown() throws ExecutorException, InterruptedException {
        stop(spec.stopSignal(), task.workload().stopGracePeriod());
    }

    @Override
    public void terminate() throws ExecutorException, InterruptedException {
        stop(SignalNumbers.KILL, Duration.ZERO);
    }

    private void stop(int signal, Duration grace) throws ExecutorException, InterruptedException {
        try {
            Optional<Run> run = running();
            if (run.isPresent()) {
                host.tree().signal(id, run.get().process(), signal);
                CompletableFuture<TaskExit> ended = host.watch().ended(id);
                try {
                    wait(ended, grace);
                } catch (TimeoutException e) {
                    killTree();
                    wait(ended, KILL_BOUND);
                }
            }
            killTree();
        } catch (TimeoutException e) {
            throw new ExecutorException(
                    "osmia/host: task " + id + ": its process has not ended after the kill signal; trying again", true,
                    e);
        } catch (IOException e) {
            throw Failures.of("task " + id + ": cannot stop", e);
        }
    }

    /** The current run, unless it has ended. Waits for a start in progress. */
    private Optional<Run> running() throws IOException, InterruptedException, TimeoutException, ExecutorException {
        // After a removal the supervisor may exist for another moment, but does not start anything any more.
        if (!host.files().prepared(id) || host.files().exit(id).isPresent()) {
            return Optional.empty();
        }
        Optional<Run> run = host.files().run(id);
        if (run.isEmpty() && host.supervisor().isAlive(id)) {
            return Optional.of(wait(host.watch().started(id), START_BOUND));
        }
        // The supervisor may have ended during the search and left a running container, so the file is read again.
        return run.isEmpty() ? host.files().run(id) : run;
    }

    private void killTree() throws IOException, InterruptedException, ExecutorException {
        if (host.files().ended(id)) {
            return;
        }
        Optional<Run> run = host.files().run(id);
        boolean known = run.isPresent() && run.get().boot().equals(ProcFs.bootId());
        if (!host.tree().kill(id, known ? run.get().process() : ProcFs.NOBODY)) {
            throw new ExecutorException(
                    "osmia/host: task " + id + ": some of its processes have not ended after the kill signal", true);
        }
        host.files().markEnded(id);
    }

    @Override
    public void update(ExecutorTask changed) throws ExecutorException {
        this.spec = ProcessSpec.of(changed);
        this.task = changed;
    }

    @Override
    public void remove() throws ExecutorException, InterruptedException {
        shutdown();
        host.watch().forget(id);
        health.forget(id);
        try {
            host.isolation().remove(id);
            host.cgroups().remove(id);
            host.files().remove(id);
        } catch (IOException e) {
            throw Failures.of("task " + id + ": cannot remove", e);
        }
    }

    @Override
    public Status status() {
        try {
            Optional<Run> run = host.files().run(id);
            if (run.isPresent()) {
                Instant at = Files.getLastModifiedTime(host.files().runFolder().resolve(id)).toInstant();
                return new Status(
                        task.name(),
                        OptionalLong.of(run.get().process().pid()),
                        at,
                        host.files().health(id),
                        List.of());
            }
        } catch (IOException e) {
            // the task is just being removed
        }
        return new Status(task.name(), OptionalLong.empty(), Instant.EPOCH);
    }

    @Override
    public void close() {
        // nothing to release
    }

    private static <T> T wait(CompletableFuture<T> future, Duration bound)
            throws InterruptedException, TimeoutException, ExecutorException {
        try {
            return future.get(bound.toMillis(), TimeUnit.MILLISECONDS);
        } catch (CancellationException e) {
            throw new ExecutorException("osmia/host: the executor is being replaced", true, e);
        } catch (ExecutionException e) {
            throw new ExecutorException("osmia/host: " + e.getCause(), true, e);
        }
    }
}
