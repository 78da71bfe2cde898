package io.osmia.client;

import io.osmia.wire.swarmkit.Task;
import java.util.List;

/** Why some output of tasks is missing. */
public sealed interface LogGap {

    /** @param reason as the leader or an agent gave it, with the ids of nodes and tasks */
    record Reported(String reason) implements LogGap {}

    record NodeDown(String nodeId) implements LogGap {}

    /** Lines since a time were requested from an executor that records no times. */
    record NoTimestamps() implements LogGap {}

    /** The stream was opened again, and lines without timestamps cannot be resumed where it broke. */
    record Reconnected() implements LogGap {}

    /** The cluster has no log broker, so the manager has only the output of its own tasks. These ran on other nodes. */
    record OnOtherNodes(List<Task> tasks) implements LogGap {

        public OnOtherNodes {
            tasks = List.copyOf(tasks);
        }
    }
}
