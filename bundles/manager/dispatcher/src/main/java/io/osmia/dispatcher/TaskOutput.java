package io.osmia.dispatcher;

import java.util.List;

/** Reads the output of tasks for other components of the leader. */
public interface TaskOutput {

    /** Blocks for up to two seconds. Returns the lines that the task's node has sent by then. */
    List<String> lastLines(String taskId);
}
