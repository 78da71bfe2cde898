package io.osmia.agent.internal.attachments;

import io.osmia.agent.AttachedContainer;
import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.OtherContainers;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExit;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.TaskNetwork;
import io.osmia.model.ExecutorNeed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The executor of attachment tasks, which connect a container that is not a task to a network (rule 6.14.8). It never
 * stops the container, and changes only its name servers.
 */
public final class AttachmentExecutor implements Executor {

    private static final String KIND = ExecutorNeed.ATTACHMENT;
    private static final int HANDLE_VERSION = 1;

    private final String version;
    private final Supplier<List<OtherContainers>> engines;

    /** @param engines the container engines that are available now */
    public AttachmentExecutor(String version, Supplier<List<OtherContainers>> engines) {
        this.version = version;
        this.engines = engines;
    }

    @Override
    public ExecutorDescription describe() {
        boolean available = !engines.get().isEmpty();
        return new ExecutorDescription(
                KIND,
                version,
                available,
                available ? "" : "no container engine of this node is reachable",
                Set.of(),
                Set.of(KIND),
                Set.of("command", "networks"),
                Set.of(HANDLE_VERSION),
                Map.of(),
                "",
                List.of());
    }

    /** Creates the handle. It has the paths of the network, with which {@link #recover} finds the container. */
    @Override
    public TaskHandle handle(ExecutorTask task, String specDigest) {
        String data = task.network().namespace() + "\n" + task.network().resolvConf();
        return new TaskHandle(task.id(), specDigest, KIND, HANDLE_VERSION, data.getBytes(StandardCharsets.UTF_8));
    }

    private static TaskNetwork network(TaskHandle handle) {
        String[] paths = new String(handle.data(), StandardCharsets.UTF_8).split("\n", 2);
        return new TaskNetwork(paths[0], paths[1]);
    }

    @Override
    public TaskController controller(ExecutorTask task, TaskHandle handle) {
        return new AttachmentController(
                task.id(), task.workload().command().getFirst(), network(handle), engines);
    }

    @Override
    public Recovery recover(TaskHandle handle) {
        try {
            TaskNetwork network = network(handle);
            return AttachedContainer.read(network)
                    .<Recovery>map(attached -> attached.runs(network)
                            ? new Recovery.Starting() // so that a start that was interrupted is completed
                            : new Recovery.Exited(new TaskExit(OptionalInt.of(0), "", Instant.now())))
                    .orElseGet(Recovery.Prepared::new);
        } catch (IOException e) {
            return new Recovery.Unknown("attachment " + handle.taskId() + ": " + e);
        }
    }

    /** Always empty: an attachment leaves only files of its network, which the agent removes itself. */
    @Override
    public List<TaskHandle> list(String nodeId) {
        return List.of();
    }

    @Override
    public void detach() {
        // This executor holds no resources.
    }
}
