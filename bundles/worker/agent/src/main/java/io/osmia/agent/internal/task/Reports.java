package io.osmia.agent.internal.task;

import io.osmia.wire.swarmkit.TaskStatus;

/** Receives the status of tasks and forwards it to the dispatcher. Does not block. */
public interface Reports {

    void report(String taskId, TaskStatus status);

    /** The task is gone; status that was not sent yet is dropped. */
    void forget(String taskId);
}
