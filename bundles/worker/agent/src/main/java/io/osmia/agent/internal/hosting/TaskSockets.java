package io.osmia.agent.internal.hosting;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.wire.swarmkit.Task;

/** The Docker sockets of tasks. The default methods serve a node without any. Thread-safe. */
public interface TaskSockets {

    TaskSockets NONE = new TaskSockets() {};

    /** The task as executors see it: its mount of Docker's socket has the source that its service asks for. */
    default ExecutorTask with(Task task, ExecutorTask mapped) {
        return mapped;
    }

    /** Opens the socket of the task, unless it needs none or has it already. */
    default void prepare(Task task) throws ExecutorException, InterruptedException {}

    /** The task has ended: closes and deletes its socket. */
    default void release(Task task) {}
}
