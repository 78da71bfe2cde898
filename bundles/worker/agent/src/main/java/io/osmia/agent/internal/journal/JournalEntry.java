package io.osmia.agent.internal.journal;

import io.osmia.api.executor.TaskHandle;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskStatus;
import org.jspecify.annotations.Nullable;

/**
 * The journal's record of a task.
 *
 * @param task the task as the manager sent it last, without its status
 * @param assigned whether the manager wants the task on this node; false while it is being removed
 * @param handle handle of the workload; null when no workload can exist yet
 * @param status status as recorded by the agent; null when none was written. An unreadable status counts as STARTING
 *     when there is a handle, and as null otherwise
 */
public record JournalEntry(Task task, boolean assigned, @Nullable TaskHandle handle, @Nullable TaskStatus status) {}
