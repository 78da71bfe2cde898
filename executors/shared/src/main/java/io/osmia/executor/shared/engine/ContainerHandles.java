package io.osmia.executor.shared.engine;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskHandle;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;

/**
 * The handles of an executor, whose data is the name of the task's container.
 *
 * @param kind kind of the executor
 * @param isName whether the engine accepts a name
 */
public record ContainerHandles(String kind, Predicate<String> isName) {

    public static final int VERSION = 1;

    public TaskHandle of(String taskId, String specDigest, String container) {
        return new TaskHandle(taskId, specDigest, kind, VERSION, container.getBytes(StandardCharsets.UTF_8));
    }

    /** The name of the container. */
    public String container(TaskHandle handle) throws ExecutorException {
        String name = new String(handle.data(), StandardCharsets.UTF_8);
        if (!handle.executorKind().equals(kind) || handle.version() != VERSION || !isName.test(name)) {
            throw ExecutorException
                    .permanent(kind + ": task " + handle.taskId() + ": its handle (" + handle.executorKind()
                            + ", version " + handle.version() + ") does not belong to this executor");
        }
        return name;
    }
}
