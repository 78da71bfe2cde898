package io.osmia.api.executor;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Controls one workload of a {@link SimpleExecutor}. Its state is in a file, so another controller can continue at any time. */
final class SimpleController implements TaskController {

    private final SimpleExecutor executor;
    private final WorkloadFiles files;
    private final BlockingCalls calls;
    private final WorkloadFiles.Id id;
    private volatile ExecutorTask task;

    SimpleController(SimpleExecutor executor, WorkloadFiles files, BlockingCalls calls, WorkloadFiles.Id id,
            ExecutorTask task) {
        this.executor = executor;
        this.files = files;
        this.calls = calls;
        this.id = id;
        this.task = task;
    }

    @Override
    public void prepare() throws ExecutorException {
        executor.requireAvailable();
        files.change(id, Recovery.Gone.class, new Recovery.Prepared());
    }

    @Override
    public void start() throws ExecutorException, InterruptedException {
        calls.runAlone(id, this::startIfPrepared);
    }

    private void startIfPrepared() throws ExecutorException, InterruptedException {
        if (files.state(id) instanceof Recovery.Prepared) {
            Instant begun = Instant.now();
            executor.start(task);
            if (!(files.started(id, begun) instanceof Recovery.Running)) {
                // A shutdown has overtaken this start.
                executor.stop(id.task(), Duration.ZERO);
            }
        }
    }

    @Override
    public TaskExit await() throws ExecutorException, InterruptedException {
        while (true) {
            CountDownLatch change = files.nextChange(id);
            switch (files.state(id)) {
                case Recovery.Exited(TaskExit exit) -> { return exit; }
                case Recovery.Running _ -> {
                    do {
                        executor.observe(id);
                    } while (!change.await(1, TimeUnit.SECONDS));
                }
                default -> throw ExecutorException.permanent("task " + id.task() + " was never started");
            }
        }
    }

    @Override
    public void shutdown() throws ExecutorException, InterruptedException {
        stop(task.workload().stopGracePeriod());
    }

    @Override
    public void terminate() throws ExecutorException, InterruptedException {
        stop(Duration.ZERO);
    }

    private void stop(Duration grace) throws ExecutorException, InterruptedException {
        files.change(id, Recovery.Prepared.class, withoutCode("stopped before its start"));
        calls.run(() -> executor.stop(id.task(), grace));
        String unknown = "exit status unknown";
        try {
            executor.observe(id);
        } catch (ExecutorException | RuntimeException e) {
            // A subclass that removes the traces in its stop cannot answer any more; the stop has succeeded all the same.
            unknown += ": " + e.getMessage();
        }
        files.change(id, Recovery.Running.class, withoutCode(unknown));
    }

    private static Recovery withoutCode(String message) {
        return new Recovery.Exited(new TaskExit(OptionalInt.empty(), message, Instant.now()));
    }

    @Override
    public void update(ExecutorTask changed) {
        task = changed;
    }

    @Override
    public void remove() throws ExecutorException, InterruptedException {
        shutdown();
        calls.run(() -> executor.removeTraces(id.task()));
        files.delete(id);
    }

    @Override
    public Status status() {
        return new Status(id.task(), OptionalLong.empty(), files.startedAt(id));
    }

    @Override
    public void close() {
        // A controller holds no threads or files.
    }
}
