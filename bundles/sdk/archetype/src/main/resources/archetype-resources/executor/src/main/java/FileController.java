package ${package};

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExit;
import java.time.Instant;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;

/** Controls one workload. It has no state of its own, so another controller can continue at any time. */
final class FileController implements TaskController {

    private final Workloads workloads;
    private final Workloads.Id id;
    private final BooleanSupplier detached;

    FileController(Workloads workloads, Workloads.Id id, BooleanSupplier detached) {
        this.workloads = workloads;
        this.id = id;
        this.detached = detached;
    }

    /** The end of every workload; a real executor stores code and time on the machine. */
    static TaskExit exit() {
        return new TaskExit(OptionalInt.of(0), "", Instant.EPOCH);
    }

    @Override
    public void prepare() throws ExecutorException {
        workloads.change(id, Workloads.State.ABSENT, Workloads.State.PREPARED);
    }

    /** Does nothing if the workload was started before: it must never run twice. */
    @Override
    public void start() throws ExecutorException {
        workloads.change(id, Workloads.State.PREPARED, Workloads.State.RUNNING);
    }

    @Override
    public TaskExit await() throws ExecutorException, InterruptedException {
        // A node may have thousands of tasks, so none of them looks again and again.
        CountDownLatch change = workloads.nextChange(id);
        while (workloads.state(id) == Workloads.State.RUNNING) {
            if (detached.getAsBoolean()) {
                throw ExecutorException.temporary("the executor has left");
            }
            change.await();
            change = workloads.nextChange(id);
        }
        if (workloads.state(id) != Workloads.State.ENDED) {
            throw ExecutorException.permanent("task " + id.task() + " was never started");
        }
        return exit();
    }

    @Override
    public void shutdown() throws ExecutorException {
        workloads.change(id, Workloads.State.PREPARED, Workloads.State.ENDED);
        workloads.change(id, Workloads.State.RUNNING, Workloads.State.ENDED);
    }

    @Override
    public void terminate() throws ExecutorException {
        shutdown();
    }

    @Override
    public void update(ExecutorTask task) {
        // a file has no settings to change
    }

    @Override
    public void remove() throws ExecutorException {
        workloads.delete(id);
    }

    @Override
    public Status status() {
        return new Status(id.task(), OptionalLong.empty(), Instant.EPOCH);
    }

    @Override
    public void close() {
        // nothing to release
    }
}
