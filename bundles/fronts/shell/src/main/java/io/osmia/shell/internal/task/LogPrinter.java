package io.osmia.shell.internal.task;

import io.osmia.model.FirstFailure;
import io.osmia.model.Restarts;
import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.command.Slots;
import io.osmia.shell.internal.command.TaskTexts;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.swarmkit.GetTaskRequest;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prints lines of tasks, each with its origin (rule 10.3.10), to standard output or error as the task did. */
final class LogPrinter {

    /** Docker's format, with nine digits of the second, which keeps the lines aligned. */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSS'Z'").withZone(ZoneOffset.UTC);

    /** Replaces the time for lines that have none. */
    private static final String TIMELESS = "-" + " ".repeat("2026-01-01T00:00:00.000000000Z".length() - 1);

    private static final Pattern ORIGIN = Pattern.compile("\\b(node|task) (\\w+)");

    private final NodeConnection session;
    private final NodeNames nodes;
    private final Slots slots;
    private final boolean timed;
    private final Map<String, String> names = new TreeMap<>();
    private final Map<String, String> origins = new TreeMap<>();

    // For the headings of attempts, by the ids of tasks.
    private final Map<String, Task> attempts = new HashMap<>();
    private final Set<String> firstFailures = new HashSet<>();
    private final Set<String> begunTasks = new HashSet<>();
    private final Set<String> begunSlots = new HashSet<>();
    private boolean marksAttempts;
    private boolean hasHeadings;
    private LogLine.Stream lastStream = LogLine.Stream.STDOUT;

    /** @param timed whether lines begin with their time */
    LogPrinter(NodeConnection session, NodeNames nodes, boolean timed) {
        this.session = session;
        this.nodes = nodes;
        this.slots = new Slots(session);
        this.timed = timed;
    }

    NodeNames nodes() {
        return nodes;
    }

    /** The name of a task that was passed to {@link #remember}; else its id. */
    String name(Task task) {
        return names.getOrDefault(task.getId(), task.getId());
    }

    /** The text with names in place of the ids of nodes and of known tasks. */
    String named(String text) {
        return ORIGIN.matcher(text).replaceAll(found -> Matcher.quoteReplacement(found.group(1) + " "
                + (found.group(1).equals("node")
                        ? nodes.get(found.group(2))
                        : names.getOrDefault(found.group(2), found.group(2)))));
    }

    /** At a terminal, gives a heading to each ended task of these services, and to the tasks that follow. */
    void markAttempts(List<Task> tasks) {
        marksAttempts = !tasks.isEmpty() && AtTerminal.is(session.out());
        tasks.forEach(this::remember);
        tasks.forEach(task -> FirstFailure.idIn(task).ifPresent(firstFailures::add));
    }

    /** A running task has a heading only where it follows another attempt. */
    private boolean beginsSection(Task task) {
        boolean isFirstLine = begunTasks.add(task.getId());
        boolean isFirstOfSlot = begunSlots.add(name(task));
        boolean isReplaced = task.getStatus().getStateValue() > TaskState.RUNNING_VALUE && !TaskFacts.isWanted(task);
        return isFirstLine && (isReplaced || !isFirstOfSlot || hasHeadings);
    }

    private void printHeading(Task task) {
        hasHeadings = true;
        String title = name(task) + (firstFailures.contains(task.getId()) ? ", first failure" : "")
                + (Restarts.of(task) > 0 ? ", restart " + Restarts.of(task) : "");
        session.err().flush();
        Words.print(session.out(), "── ", VisibleText.line(title) + ": " + TaskTexts.state(task, nodes, session.now()));
        session.out().flush();
    }

    private PrintStream stream(LogLine.Stream kind) {
        return kind == LogLine.Stream.STDERR ? session.err() : session.out();
    }

    /** Prints the line, and returns the stream that got it. */
    PrintStream write(LogLine line) {
        if (line.getStream() != lastStream) {
            stream(lastStream).flush(); // keeps the order where both streams go to one file
            lastStream = line.getStream();
        }
        PrintStream stream = stream(line.getStream());
        String origin = origins.get(line.getTaskId());
        if (origin == null) {
            origin = remember(
                    session.control()
                            .getTask(GetTaskRequest.newBuilder()
                                    .setTaskId(line.getTaskId())
                                    .build())
                            .getTask());
        }
        if (attempts.get(line.getTaskId()) instanceof Task task && beginsSection(task)) {
            printHeading(task);
        }
        stream.writeBytes((time(line) + origin + "❯ ").getBytes(StandardCharsets.UTF_8));
        if (AtTerminal.is(stream)) {
            stream.println(VisibleText.outputLine(line.getData().toStringUtf8()));
            stream.flush();
        } else {
            // A file or pipe gets the task's bytes unchanged.
            stream.writeBytes(line.getData().toByteArray());
            stream.println();
        }
        return stream;
    }

    private String time(LogLine line) {
        if (!timed) {
            return "";
        }
        return (line.hasTimestamp() ? TIME.format(Times.of(line.getTimestamp())) : TIMELESS) + " ";
    }

    String remember(Task task) {
        String name = session.showsNames() ? slots.name(task, task.getNodeId()) : task.getId();
        if (marksAttempts) {
            attempts.put(task.getId(), task);
        }
        names.put(task.getId(), name);
        String origin = VisibleText.line(name + "@" + nodes.get(task.getNodeId()));
        if (!task.getNodeId().isEmpty()) {
            origins.put(task.getId(), origin);
        }
        return origin;
    }
}
