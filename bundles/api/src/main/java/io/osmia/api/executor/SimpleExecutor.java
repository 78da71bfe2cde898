package io.osmia.api.executor;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * An executor for workloads that are found by their task id. A subclass starts a workload, stops it and reports its end. This
 * class keeps the state of each task in a file, and so provides handles, recovery and the hand-over to the next version. The
 * rules of {@link Executor} for threads, interruption and errors apply.
 *
 * <p>A subclass whose backend can be away overrides {@link #describe}. While it is unavailable, no task is prepared or reported as gone.
 */
@ConsumerType
public abstract class SimpleExecutor implements Executor {

    private static final int HANDLE_VERSION = 1;

    private final ExecutorDescription description;
    private final WorkloadFiles files;
    private final BlockingCalls calls = new BlockingCalls();

    /** @param folder for the files; the same in all versions of the executor */
    protected SimpleExecutor(ExecutorDescription description, Path folder) {
        this.description = description;
        this.files = new WorkloadFiles(folder);
    }

    /** Starts the workload. After a crash the call may be repeated: then leave an existing workload as it is. */
    protected abstract void start(ExecutorTask task) throws ExecutorException, InterruptedException;

    /** The end of a started workload; empty while it runs. Called once a second for each task, and after {@link #stop}. */
    protected abstract Optional<TaskExit> exit(String taskId) throws ExecutorException;

    /**
     * Ends the workload, and returns when it has ended. Keep its exit code and its output until {@link #removeTraces}: users read the
     * logs of replaced tasks. Also called for a workload that has ended or does not exist, and while another stop waits.
     *
     * @param grace the time that it gets to end by itself
     */
    protected abstract void stop(String taskId, Duration grace) throws ExecutorException, InterruptedException;

    /**
     * Removes what a stopped workload has left, such as its output. Called when the task leaves the node, also for a workload that does
     * not exist.
     */
    protected void removeTraces(String taskId) throws ExecutorException, InterruptedException {
        // Not every workload leaves something.
    }

    @Override
    public ExecutorDescription describe() {
        return description;
    }

    void requireAvailable() throws ExecutorException {
        ExecutorDescription now = describe();
        if (!now.available()) {
            throw ExecutorException.temporary(now.message());
        }
    }

    @Override
    public final TaskHandle handle(ExecutorTask task, String specDigest) throws ExecutorException {
        WorkloadFiles.Id id = WorkloadFiles.Id.of(task.nodeId(), task.id());
        return handle(id.node(), id.task(), specDigest);
    }

    /** Contains the node, because the task in later calls may not have it. */
    private TaskHandle handle(String nodeId, String taskId, String specDigest) {
        return new TaskHandle(taskId, specDigest, description.kind(), HANDLE_VERSION,
                nodeId.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public final TaskController controller(ExecutorTask task, TaskHandle handle) throws ExecutorException {
        return new SimpleController(this, files, calls, id(handle), task);
    }

    private WorkloadFiles.Id id(TaskHandle handle) throws ExecutorException {
        if (!handle.executorKind().equals(description.kind()) || handle.version() != HANDLE_VERSION) {
            throw ExecutorException.permanent("task " + handle.taskId() + ": the handle is not from this executor");
        }
        return WorkloadFiles.Id.of(new String(handle.data(), StandardCharsets.UTF_8), handle.taskId());
    }

    @Override
    public final Recovery recover(TaskHandle handle) {
        try {
            requireAvailable();
            return observe(id(handle));
        } catch (ExecutorException e) {
            return new Recovery.Unknown(String.valueOf(e.getMessage()));
        }
    }

    /** The present state. The first end that the subclass reports is recorded, so all callers get the same one. */
    Recovery observe(WorkloadFiles.Id id) throws ExecutorException {
        Recovery state = files.state(id);
        Optional<TaskExit> exit = state instanceof Recovery.Running ? exit(id.task()) : Optional.empty();
        return exit.isPresent() ? files.change(id, Recovery.Running.class, new Recovery.Exited(exit.get())) : state;
    }

    @Override
    public final List<TaskHandle> list(String nodeId) throws ExecutorException {
        requireAvailable();
        return files.tasks(nodeId).stream().map(task -> handle(nodeId, task, "")).toList();
    }

    /** Interrupts the starts and stops in progress. A subclass with threads or connections releases them here, and calls this method. */
    @Override
    public void detach() {
        files.close();
        calls.close();
    }
}
