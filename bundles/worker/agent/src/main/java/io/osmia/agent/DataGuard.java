package io.osmia.agent;

import io.osmia.api.executor.ExecutorException;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.function.Predicate;

/** The node's own checks of a task's local data, since the store can be older than the machine (rule 4.9.7). Thread-safe. */
public interface DataGuard {

    DataGuard NONE = new DataGuard() {};

    /**
     * Called before the container is created, which would create a missing volume.
     *
     * @throws ExecutorException temporary, with the reason why the task waits
     */
    default void beforePrepare(Task task) throws ExecutorException {}

    /**
     * @param container with its templates expanded
     * @param wanted whether this node is to run the task with this id
     * @throws ExecutorException temporary, with the reason why the task waits
     */
    default void beforeStart(Task task, ContainerSpec container, Predicate<String> wanted) throws ExecutorException {}

    /** Called when the workload has ended, before that is reported. */
    default void ended(Task task) {}
}
