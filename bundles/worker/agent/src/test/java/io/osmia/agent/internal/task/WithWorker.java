package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.agent.internal.journal.Journals;
import io.osmia.agent.internal.journal.TaskJournal;
import io.osmia.agent.internal.task.Worker.DepartureTimeouts;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A worker with an executor, for tests that restart and close it. */
abstract class WithWorker {

    static final Duration BOUND = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    final FakeMachine machine = new FakeMachine();
    ExecutorRegistry executors = new ExecutorRegistry();
    FakeExecutor executor = new FakeExecutor(machine, "1");
    RecordingReports reports = new RecordingReports();
    TaskJournal journal;
    Worker worker;

    @BeforeEach
    void begin() throws IOException {
        executors.add(executor);
        startWorker();
    }

    private void startWorker() throws IOException {
        journal = Journals.in(directory);
        worker = worker(Duration.ofMillis(20));
        worker.start();
    }

    /**
     * Creates a worker. The executors in these tests always return, so the departure timeouts are only upper limits.
     */
    Worker worker(Duration retry) {
        return new Worker(Tasks.ME, journal, new TaskHost(executors), reports, () -> Instant.EPOCH, retry,
                CrashPoint.Watcher.NOBODY, new DepartureTimeouts(BOUND, BOUND));
    }

    /** Simulates a restart of the process: only the disk and the workloads survive. */
    void restart() throws IOException {
        worker.close();
        executors = new ExecutorRegistry();
        executor = new FakeExecutor(machine, "1");
        reports = new RecordingReports();
        startWorker();
    }

    @AfterEach
    void end() {
        worker.close();
    }

    void run(String... ids) throws InterruptedException {
        for (String id : ids) {
            worker.update(Tasks.update(Tasks.task(id, TaskState.RUNNING)));
        }
        for (String id : ids) {
            reports.await(id, TaskState.RUNNING);
            machine.awaitVerb("await " + id, 1);
        }
    }
}
