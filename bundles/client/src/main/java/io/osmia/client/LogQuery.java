package io.osmia.client;

import io.osmia.wire.Times;
import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.List;

/** The arguments of one {@link OsmiaClient#readLogs}. */
record LogQuery(OsmiaClient client, ReadLogsRequest request, Instant since, LogListener listener) {

    /** Lists the selected tasks, and passes them to the listener. */
    List<Task> tasks() {
        List<Task> tasks = client.retry(() -> client.control().listTasks(ListTasksRequest.newBuilder()
                .setFilters(ListTasksRequest.Filters.newBuilder()
                        .addAllServiceIds(request.getServiceIdsList())
                        .addAllIdPrefixes(request.getTaskIdsList()))
                .build()).getTasksList());
        listener.tasks(tasks);
        return tasks;
    }

    /** Passes the line to the listener unless it is too old. Returns false if the listener wants no more lines. */
    boolean deliver(LogLine line) {
        return (line.hasTimestamp() && Times.of(line.getTimestamp()).isBefore(since)) || listener.line(line);
    }
}
