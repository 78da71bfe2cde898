package io.osmia.api.executor;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * A {@link TaskController} implements this when its engine makes the network namespace of a workload itself and cannot use that of
 * {@link TaskNetwork}. The node then adds the interfaces to the engine's namespace, between {@link TaskController#prepare} and
 * {@link TaskController#start}.
 */
@ConsumerType
public interface OwnNamespace {

    /**
     * Id of a process that keeps the namespace of the workload, and lives until {@link #releaseNamespace} or {@link
     * TaskController#remove}. It must not run anything of the workload. Starts the process unless it runs.
     *
     * @throws ExecutorException when there is none; temporary, or permanent, and the task becomes FAILED
     */
    long namespaceHolder() throws ExecutorException, InterruptedException;

    /**
     * The task has ended, and is only kept as history: the process that keeps its namespace may end. Succeeds when there is none.
     * Without this method the process lives until {@link TaskController#remove}.
     */
    default void releaseNamespace() throws ExecutorException, InterruptedException {}
}
