package io.osmia.shell.internal.task;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.shell.NotReachable;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import io.osmia.wire.MissingOutput;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.LogMessage;
import io.osmia.wire.swarmkit.LogSelector;
import io.osmia.wire.swarmkit.LogSubscriptionOptions;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.SubscribeLogsMessage;
import io.osmia.wire.swarmkit.SubscribeLogsRequest;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Prints the output of tasks on all nodes, which comes from the leader's log broker (rule 9.1). */
final class ClusterOutput {

    /** Rule 9.1.6. */
    private static final String WARNING = "warning: incomplete log stream. some logs could not be retrieved";

    /** What the executor of plain processes says when it is asked for the lines of a time. */
    private static final String TIMELESS = "its output has no times";

    private static final ByteString LINE_END = ByteString.copyFromUtf8("\n");

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    /** Longer than the orchestrator takes to replace a task, and than the last lines are on their way. */
    private static final Duration OVER = Duration.ofSeconds(5);

    /** Attempts to go on when the stream breaks, one each second: a cluster needs some of them to get another leader. */
    private static final int ATTEMPTS = 30;

    /** A stream that has lasted so long was no failed attempt. */
    private static final Duration WORKED = Duration.ofSeconds(20);

    private final NodeConnection session;
    private final LogPrinter printer;
    private final ReadLogsRequest request;
    private final Instant since;
    private final SeenLines seen = new SeenLines();
    private final Set<String> missing = new LinkedHashSet<>();
    private boolean heard;

    ClusterOutput(NodeConnection session, LogPrinter printer, ReadLogsRequest request, Instant since) {
        this.session = session;
        this.printer = printer;
        this.request = request;
        this.since = since;
    }

    /**
     * Whether there is a leader with a log broker: one of an older release has none. A broker refuses a request that
     * selects nothing.
     */
    boolean isAvailable() throws NotReachable {
        try {
            return session.logBroker().subscribeLogs(SubscribeLogsRequest.getDefaultInstance()).hasNext();
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() == Status.Code.INVALID_ARGUMENT;
        }
    }

    /**
     * Returns at the end of the output; when it is followed, once nobody reads it or no task is left. Fails in the end if
     * output is missing, and says which.
     */
    void print() throws NotReachable {
        if (request.getFollow()) {
            follow();
        } else {
            read();
        }
        if (!missing.isEmpty()) {
            session.out().flush();
            throw Failure.refused("some output is not shown: " + String.join("; ", missing));
        }
    }

    private void read() throws NotReachable {
        try {
            Iterator<SubscribeLogsMessage> messages = session.logBroker().subscribeLogs(subscription(false));
            while (messages.hasNext()) {
                for (LogMessage message : messages.next().getMessagesList()) {
                    take(message);
                }
            }
        } catch (StatusRuntimeException e) {
            String text = String.valueOf(e.getStatus().getDescription());
            if (!text.startsWith(WARNING)) {
                throw e;
            }
            printer.tasks(request); // for their names
            for (String reason : text.substring(text.lastIndexOf(": ") + 2).split(", ")) {
                missing.add(printer.named(reason));
            }
        }
    }

    private SubscribeLogsRequest subscription(boolean follow) {
        LogSubscriptionOptions.Builder options = LogSubscriptionOptions.newBuilder().setFollow(follow);
        Instant from = seen.hasTimeless() ? since : seen.since(since);
        if (from.isAfter(Instant.EPOCH)) {
            options.setSince(Times.of(from));
        }
        // Rule 9.1.10: -1 is for new lines only.
        if (seen.hasTimeless()) {
            options.setTail(-1);
        } else if (!heard && request.getTail() > 0) {
            options.setTail(-1L - request.getTail());
        }
        return SubscribeLogsRequest.newBuilder()
                .setSelector(LogSelector.newBuilder()
                        .addAllServiceIds(request.getServiceIdsList())
                        .addAllTaskIds(request.getTaskIdsList()))
                .setOptions(options)
                .build();
    }

    /** Prints a line; false when nobody reads it any more. */
    private boolean take(LogMessage message) throws NotReachable {
        heard = true;
        if (MissingOutput.is(message)) {
            missing(reason(text(message).toStringUtf8()));
            return true;
        }
        LogLine.Builder copy = LogLine.newBuilder()
                .setTaskId(message.getContext().getTaskId())
                .setNodeId(message.getContext().getNodeId())
                .setStreamValue(message.getStreamValue())
                .setData(text(message));
        if (message.hasTimestamp()) {
            copy.setTimestamp(message.getTimestamp());
        }
        LogLine line = copy.build();
        if (!seen.isNew(line)) {
            return true;
        }
        PrintStream stream = printer.write(line);
        // Lines that are followed are shown as they come; and who is not read any more, as by head, need not go on.
        return !request.getFollow() || !stream.checkError();
    }

    private String reason(String text) throws NotReachable {
        if (text.contains(TIMELESS)) {
            return "plain processes print without times; give --tail N instead of --since";
        }
        printer.tasks(request); // for their names
        return printer.named(text);
    }

    /** The data without its line end. */
    private static ByteString text(LogMessage message) {
        ByteString data = message.getData();
        return data.endsWith(LINE_END) ? data.substring(0, data.size() - 1) : data;
    }

    /** Who follows hears of it at once, because the end may be far. */
    private void missing(String reason) {
        if (missing.add(reason) && request.getFollow()) {
            Words.print(session.err(), "osmia: ", VisibleText.line("not shown: " + reason));
        }
    }

    /** Returns once no task is left and nothing more comes, or when nobody reads any more. */
    private void follow() throws NotReachable {
        Instant quiet = session.now();
        Instant nextLook = quiet;
        Instant begun = quiet;
        int attempts = ATTEMPTS;
        LogFeed feed = LogFeed.begin(session.logBroker(), subscription(true));
        try {
            while (session.now().isBefore(quiet.plus(OVER))) {
                if (!session.now().isBefore(nextLook)) {
                    List<Task> tasks = printer.tasks(request);
                    nameNodesThatAreAway(tasks);
                    nextLook = session.now().plus(BETWEEN_LOOKS);
                    quiet = tasks.stream().anyMatch(Following::isAlive) ? session.now() : quiet;
                }
                switch (feed.poll()) {
                    case null -> session.surroundings().pause().accept(PAUSE);
                    case LogFeed.News.Lines(List<LogMessage> lines) -> {
                        for (LogMessage line : lines) {
                            if (!take(line)) {
                                return;
                            }
                        }
                        quiet = session.now();
                    }
                    case LogFeed.News.Broken(StatusRuntimeException why) -> {
                        attempts = session.now().isAfter(begun.plus(WORKED)) ? ATTEMPTS : attempts - 1;
                        if (attempts == 0) {
                            throw why;
                        }
                        feed.close();
                        feed = next();
                        begun = session.now();
                        quiet = begun;
                    }
                }
            }
        } finally {
            feed.close();
        }
    }

    /** Goes on after the lines that have been shown, a little later. */
    private LogFeed next() throws NotReachable {
        session.surroundings().pause().accept(BETWEEN_LOOKS);
        seen.again();
        if (seen.hasTimeless()) {
            missing("lines without a time that were printed while the leader changed");
        }
        return LogFeed.begin(session.logBroker(), subscription(true));
    }

    private void nameNodesThatAreAway(List<Task> tasks) throws NotReachable {
        List<String> nodes = tasks.stream()
                .filter(task -> task.getStatus().getState().getNumber() >= TaskState.STARTING_VALUE)
                .map(Task::getNodeId)
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
        if (nodes.isEmpty()) {
            return;
        }
        ListNodesRequest known = ListNodesRequest.newBuilder()
                .setFilters(ListNodesRequest.Filters.newBuilder().addAllIdPrefixes(nodes))
                .build();
        session.control().listNodes(known).getNodesList().stream()
                .filter(node -> node.getStatus().getState() == NodeStatus.State.DOWN)
                .forEach(node -> missing("node " + printer.nodes().get(node.getId()) + " is not available"));
    }
}
