package io.osmia.api.executor;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * An {@link OwnNamespace} whose engine can delay the first instruction of a workload until the node has added its interfaces. Such a
 * workload needs no second process that keeps its namespace.
 */
@ConsumerType
public interface NamespaceAtStart extends OwnNamespace {

    /** Adds the interfaces and rules of the task to a namespace. */
    @FunctionalInterface
    @ConsumerType
    interface Connector {

        /** @param pid a process in the namespace */
        void connect(long pid) throws ExecutorException, InterruptedException;
    }

    /**
     * Whether the prepared workload starts this way. The node then calls {@link #start(Connector)} in place of {@link #namespaceHolder}
     * and {@link TaskController#start}.
     */
    boolean connectsAtStart() throws ExecutorException, InterruptedException;

    /**
     * Like {@link TaskController#start}, but calls the connector before the first instruction of the workload, from any thread. If the
     * connector fails, the workload stays prepared and this method throws the same exception.
     */
    void start(Connector connector) throws ExecutorException, InterruptedException;
}
