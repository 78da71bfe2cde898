package io.osmia.client;

import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.swarmkit.Task;
import java.util.List;

/** Receives the output of tasks; see {@link OsmiaClient#readLogs}. */
@FunctionalInterface
public interface LogListener {

    /**
     * Receives one line, without its line end.
     *
     * @return false to stop following the output
     */
    boolean line(LogLine line);

    /** Learns that some output is missing. The same gap may be reported more than once. */
    default void gap(LogGap gap) {}

    /** Receives the selected tasks whenever the client has listed them, which saves calls for their names. */
    default void tasks(List<Task> tasks) {}
}
