package io.osmia.shell.internal.task;

import io.grpc.StatusRuntimeException;
import io.osmia.client.LogGap;
import io.osmia.client.LogListener;
import io.osmia.client.OsmiaClient;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.GetRemovedOutputRequest;
import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.osmia.RemovedOutput;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Prints the output of tasks, and says which output is missing. */
public final class LogOutput implements LogListener {

    private static final int TASKS_IN_MESSAGE = 10;

    private final NodeConnection session;
    private final ReadLogsRequest request;
    private final Instant since;
    private final LogPrinter printer;
    private final Set<String> missing = new LinkedHashSet<>();
    private final List<Task> onOtherNodes = new ArrayList<>();

    public LogOutput(NodeConnection session, LogOptions options, ReadLogsRequest request) {
        this.session = session;
        this.request = request;
        this.since = options.since(session.now());
        this.printer = new LogPrinter(session, NodeNames.ask(session), options.showsTimes());
    }

    /** Returns when {@link OsmiaClient#readLogs} does; fails then if output is missing. */
    public void print() {
        printer.markAttempts(tasksOfServices());
        session.client().readLogs(request, since, this);
        finish();
    }

    private List<Task> tasksOfServices() {
        if (request.getTaskIdsCount() > 0 || request.getServiceIdsCount() == 0) {
            return List.of();
        }
        try {
            return session.control().listTasks(ListTasksRequest.newBuilder()
                    .setFilters(ListTasksRequest.Filters.newBuilder().addAllServiceIds(request.getServiceIdsList()))
                    .build()).getTasksList();
        } catch (StatusRuntimeException e) {
            return List.of(); // the output is more important than its headings
        }
    }

    /** Prints what the nodes have kept of the services' tasks that were scaled away. */
    public void printRemoved() {
        if (request.getFollow()) {
            throw Failure.usage("removed tasks print nothing new; leave out --follow");
        }
        List<Service> services = request.getServiceIdsList().stream().map(session.client().services()::get).toList();
        for (Node node : session.client().nodes().list()) {
            try {
                services.forEach(service -> printRemoved(node.getId(), service));
            } catch (StatusRuntimeException e) {
                missing(Failure.of(e).getMessage());
            }
        }
        finish();
    }

    private void printRemoved(String nodeId, Service service) {
        GetRemovedOutputRequest.Builder next =
                GetRemovedOutputRequest.newBuilder().setNodeId(nodeId).setServiceId(service.getId());
        RemovedOutput output = session.machines().getRemovedOutput(next.build());
        while (output.getTaskId().compareTo(next.getAfterTaskId()) > 0) {
            String id = output.getTaskId();
            printer.remember(Task.newBuilder().setId(id).setServiceAnnotations(service.getSpec().getAnnotations())
                    .setSlot(output.getSlot()).setNodeId(nodeId).build());
            int first = request.getTail() == 0 && !request.getOnlyNew() ? 0
                    : Math.max(0, output.getLinesCount() - request.getTail());
            for (LogLine line : output.getLinesList().subList(first, output.getLinesCount())) {
                if (!Times.of(line.getTimestamp()).isBefore(since)) {
                    printer.write(line.toBuilder().setTaskId(id).build());
                } else if (!line.hasTimestamp()) {
                    gap(new LogGap.NoTimestamps());
                }
            }
            output = session.machines().getRemovedOutput(next.setAfterTaskId(id).build());
        }
    }

    private void finish() {
        session.out().flush();
        if (!missing.isEmpty()) {
            throw Failure.refused("some output is not shown: " + String.join("; ", missing));
        }
        if (!onOtherNodes.isEmpty()) {
            throw Failure.refused(request.getFollow()
                    ? "the output of " + onOtherNodes.size() + " tasks on other nodes was not shown"
                    : notShown(onOtherNodes));
        }
    }

    /** {@code checkError} flushes a followed line at once, and notices a closed pipe, as after {@code head}. */
    @Override
    public boolean line(LogLine line) {
        PrintStream stream = printer.write(line);
        return !request.getFollow() || !stream.checkError();
    }

    @Override
    public void tasks(List<Task> tasks) {
        tasks.forEach(printer::remember);
    }

    @Override
    public void gap(LogGap gap) {
        switch (gap) {
            case LogGap.Reported(String reason) -> missing(printer.named(reason));
            case LogGap.NodeDown(String node) -> missing("node " + printer.nodes().get(node) + " is not available");
            case LogGap.NoTimestamps() ->
                missing("the output of some tasks has no timestamps; use --tail N instead of --since");
            case LogGap.Reconnected() -> missing(
                    "lines without a timestamp may have been lost while the leader changed or the connection was"
                            + " replaced");
            case LogGap.OnOtherNodes(List<Task> tasks) -> {
                onOtherNodes.addAll(tasks);
                warnIfFollowing(notShown(tasks));
            }
        }
    }

    private void missing(String reason) {
        if (missing.add(reason)) {
            warnIfFollowing("not shown: " + reason);
        }
    }

    /** Followed output may never end, so its gaps cannot wait for the final error. */
    private void warnIfFollowing(String text) {
        if (request.getFollow()) {
            Words.print(session.err(), "osmia: ", VisibleText.line(text));
        }
    }

    private String notShown(List<Task> tasks) {
        String named = tasks.stream()
                .limit(TASKS_IN_MESSAGE)
                .map(task -> printer.name(task) + " on " + printer.nodes().get(task.getNodeId()))
                .distinct()
                .collect(Collectors.joining(", "));
        int more = tasks.size() - TASKS_IN_MESSAGE;
        return "not shown: " + named + (more > 0 ? " and " + more + " more" : "")
                + "; this manager can only read the output of its own tasks; ask another manager with --host";
    }
}
