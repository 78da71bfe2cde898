package io.osmia.client;

import io.osmia.wire.TaskCondition;
import io.osmia.wire.swarmkit.Task;

/**
 * A task, and what it is good for now.
 *
 * @param task as the manager stores it
 * @param condition at the time of the read; later releases may add constants, so prefer its methods to a switch
 */
public record TaskWithCondition(Task task, TaskCondition condition) {}
