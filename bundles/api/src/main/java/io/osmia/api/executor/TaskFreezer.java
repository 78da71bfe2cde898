package io.osmia.api.executor;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Optional interface of an {@link Executor}: pauses workloads for some seconds, so that a backup gets the files of one moment.
 * Without it, a backup stops the tasks that write its volumes.
 *
 * <p>A frozen workload counts as running, keeps its connections, and can be stopped. Its health checks neither run nor fail.
 */
@ConsumerType
public interface TaskFreezer {

    /**
     * Returns when no process of the workload runs any more. A frozen workload stays frozen, also if the executor is replaced.
     *
     * @throws ExecutorException permanent, when the workload does not run or this machine cannot freeze it
     */
    void freeze(TaskHandle handle) throws ExecutorException, InterruptedException;

    /**
     * Lets the workload continue. Succeeds if it is not frozen, has ended or does not exist.
     *
     * @throws ExecutorException when the workload may still be frozen; the node calls again
     */
    void thaw(TaskHandle handle) throws ExecutorException, InterruptedException;
}
