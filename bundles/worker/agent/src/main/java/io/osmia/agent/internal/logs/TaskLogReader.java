package io.osmia.agent.internal.logs;

import io.grpc.Status;
import io.grpc.StatusException;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.OutputReading;
import io.osmia.agent.internal.task.Worker;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.TaskOutput;
import io.osmia.api.executor.TaskOutput.OutputRequest;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.osmia.ReadLogsRequest;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** One ReadLogs call: finds the tasks' output and sends it line by line, no faster than the client reads. */
final class TaskLogReader {

    private final String nodeId;
    private final Worker worker;
    private final ExecutorRegistry executors;
    private final ReadLogsSink sink;

    TaskLogReader(String nodeId, Worker worker, ExecutorRegistry executors, ReadLogsSink sink) {
        this.nodeId = nodeId;
        this.worker = worker;
        this.executors = executors;
        this.sink = sink;
    }

    /** Reads until the end, or until it is interrupted. */
    void read(ReadLogsRequest request) throws StatusException, InterruptedException {
        int tail = request.getTail() == 0 ? -1 : Integer.max(request.getTail(), 0);
        OutputRequest existing = OutputRequest.ALL.last(request.getOnlyNew() ? 0 : tail);
        OutputRequest wanted = request.getFollow() ? existing.following() : existing;
        try (MergedOutput<LogLine> output =
                new MergedOutput<>(line -> Times.of(line.getTimestamp()), LogLine::getSerializedSize)) {
            output.start(
                    sources(request).stream().<MergedOutput.Reader<LogLine>>map(
                            source -> lane -> read(source, wanted, lane::add)).toList(),
                    !request.getFollow());
            output.deliverAll(sink::send);
        }
    }

    private List<TaskHandle> sources(ReadLogsRequest request) throws StatusException {
        if (request.getTaskIdsCount() == 0 && request.getServiceIdsCount() == 0) {
            throw Status.INVALID_ARGUMENT.withDescription("log selector must not be empty").asException();
        }
        Set<String> ids = new LinkedHashSet<>();
        for (String id : request.getTaskIdsList()) {
            if (!worker.knows(id)) {
                throw Status.NOT_FOUND
                        .withDescription("task " + id + " does not run on node " + nodeId)
                        .asException();
            }
            ids.add(id);
        }
        request.getServiceIdsList().forEach(service -> ids.addAll(worker.tasksOf(service)));
        Set<TaskHandle> sources = new LinkedHashSet<>();
        for (String id : ids) {
            Optional<TaskHandle> handle = worker.handle(id);
            if (handle.isPresent()) {
                check(handle.get());
                sources.add(handle.get());
            }
        }
        return List.copyOf(sources);
    }

    /**
     * Fails when no executor can be asked for the output. During an exchange of executors it does not fail: the next
     * executor will be asked.
     */
    private void check(TaskHandle handle) throws StatusException {
        Optional<ExecutorRegistry.Offer> offer = executors.forHandle(handle);
        if (offer.isEmpty() && !executors.changing()) {
            throw Status.UNAVAILABLE
                    .withDescription("task " + handle.taskId() + ": executor " + handle.executorKind()
                            + " is not installed at the moment")
                    .asException();
        }
        if (offer.isPresent() && !(offer.get().executor() instanceof TaskOutput)) {
            throw Status.UNIMPLEMENTED
                    .withDescription("task " + handle.taskId() + ": executor " + handle.executorKind() + " has no logs")
                    .asException();
        }
    }

    private void read(TaskHandle handle, OutputRequest request, Predicate<LogLine> lines)
            throws StatusException, InterruptedException {
        String taskId = handle.taskId();
        try {
            new OutputReading(executors, handle,
                    line -> lines.test(TaskLogsService.line(line).setTaskId(taskId).setNodeId(nodeId).build()))
                    .read(request);
        } catch (ExecutorException e) {
            throw Status.UNAVAILABLE
                    .withDescription("task " + taskId + ": its output cannot be read: " + e.getMessage())
                    .withCause(e)
                    .asException();
        }
    }

}
