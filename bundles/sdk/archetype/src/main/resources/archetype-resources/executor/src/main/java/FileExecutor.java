package ${package};

import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExit;
import io.osmia.api.executor.TaskHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;

/**
 * Runs the image {@code ${artifactId}/demo}. Its workloads are only files. Like real processes they outlive the executor:
 * the next version, or the next start of the node, finds them again.
 */
@Component(immediate = true)
public final class FileExecutor implements Executor {

    private static final String KIND = "${artifactId}";
    private static final int HANDLE_VERSION = 1;

    private final Workloads workloads;
    private final ExecutorDescription description;
    private volatile boolean detached;

    @Activate
    public FileExecutor(BundleContext context) {
        this(
                Path.of(System.getProperty("user.home"), ".${artifactId}-workloads"),
                context.getBundle().getVersion().toString());
    }

    FileExecutor(Path folder, String version) {
        workloads = new Workloads(folder);
        description = new ExecutorDescription(
                KIND, version, true, "", Set.of("docker.io/" + KIND + "/demo"), Set.of(KIND), Set.of(),
                Set.of(HANDLE_VERSION), Map.of(), "", List.of());
    }

    @Override
    public ExecutorDescription describe() {
        return description;
    }

    /** Contains the node, because the task in later calls may not have it. */
    @Override
    public TaskHandle handle(ExecutorTask task, String specDigest) {
        return handle(task.nodeId(), task.id(), specDigest);
    }

    private static TaskHandle handle(String nodeId, String taskId, String specDigest) {
        return new TaskHandle(taskId, specDigest, KIND, HANDLE_VERSION, nodeId.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public TaskController controller(ExecutorTask task, TaskHandle handle) throws ExecutorException {
        return new FileController(workloads, workload(handle), () -> detached);
    }

    private static Workloads.Id workload(TaskHandle handle) throws ExecutorException {
        if (!handle.executorKind().equals(KIND) || handle.version() != HANDLE_VERSION) {
            throw ExecutorException.permanent("task " + handle.taskId() + ": the handle is not from this executor");
        }
        return Workloads.Id.of(new String(handle.data(), StandardCharsets.UTF_8), handle.taskId());
    }

    @Override
    public Recovery recover(TaskHandle handle) {
        try {
            return switch (workloads.state(workload(handle))) {
                case ABSENT -> new Recovery.Gone();
                case PREPARED -> new Recovery.Prepared();
                case RUNNING -> new Recovery.Running();
                case ENDED -> new Recovery.Exited(FileController.exit());
            };
        } catch (ExecutorException e) {
            return new Recovery.Unknown(e.getMessage());
        }
    }

    @Override
    public List<TaskHandle> list(String nodeId) throws ExecutorException {
        List<TaskHandle> handles = new ArrayList<>();
        for (String taskId : workloads.tasks(nodeId)) {
            handles.add(handle(nodeId, taskId, ""));
        }
        return handles;
    }

    @Override
    @Deactivate
    public void detach() {
        detached = true;
        workloads.wakeAll();
    }
}
