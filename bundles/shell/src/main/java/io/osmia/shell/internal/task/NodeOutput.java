package io.osmia.shell.internal.task;

import io.grpc.StatusRuntimeException;
import io.osmia.shell.NotReachable;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.TaskTexts;
import io.osmia.shell.internal.text.Words;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.GetManagerStatusRequest;
import io.osmia.wire.osmia.LogLine;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * Prints the output of the tasks that run on the manager that is asked. For clusters whose leader is of an older release,
 * and for those without a leader.
 */
final class NodeOutput {

    private final NodeConnection session;
    private final LogPrinter printer;

    NodeOutput(NodeConnection session, LogPrinter printer) {
        this.session = session;
        this.printer = printer;
    }

    /** Fails in the end if tasks that are asked for have run on other nodes, and names them. */
    void print(ReadLogsRequest request) throws NotReachable {
        String node = nodeThatIsAsked();
        if (request.getFollow()) {
            follow(request, node);
            return;
        }
        List<Task> tasks = printer.tasks(request);
        Elsewhere elsewhere = elsewhere(tasks, node);
        List<String> others = elsewhere.tasks().stream().map(Task::getId).toList();
        List<String> here = request.getTaskIdsList().stream().filter(id -> !others.contains(id)).toList();
        if (!here.isEmpty() || request.getServiceIdsCount() > 0) {
            Iterator<LogLine> lines = session.logs()
                    .readLogs(request.toBuilder().clearTaskIds().addAllTaskIds(here).build());
            while (lines.hasNext()) {
                printer.write(lines.next());
            }
        }
        if (!elsewhere.isEmpty()) {
            session.out().flush();
            throw Failure.refused(elsewhere.text(printer));
        }
    }

    private void follow(ReadLogsRequest request, String node) throws NotReachable {
        Set<String> named = new HashSet<>();
        try (Following following = new Following(session)) {
            following.follow(
                    () -> {
                        List<Task> tasks = printer.tasks(request);
                        Elsewhere news = new Elsewhere(elsewhere(tasks, node).tasks().stream()
                                .filter(task -> named.add(task.getId()))
                                .toList());
                        if (!news.isEmpty()) {
                            Words.print(session.err(), "osmia: ", VisibleText.line(news.text(printer)));
                        }
                        return tasks.stream().filter(task -> !named.contains(task.getId())).toList();
                    },
                    request.getTail(),
                    // Lines are shown as they come; and who is not read any more, as by head, need not go on.
                    line -> !printer.write(line).checkError());
        }
        if (!named.isEmpty()) {
            throw Failure.refused("the output of " + named.size() + " tasks on other nodes was not shown");
        }
    }

    /** Empty when it does not say: then nothing is known to be elsewhere. */
    private String nodeThatIsAsked() throws NotReachable {
        try {
            return session.managerState()
                    .getManagerStatus(GetManagerStatusRequest.getDefaultInstance())
                    .getStatus()
                    .getMember()
                    .getNodeId();
        } catch (StatusRuntimeException e) {
            return "";
        }
    }

    /** Those that have run, and may have printed something. */
    private static Elsewhere elsewhere(List<Task> tasks, String node) {
        return new Elsewhere(tasks.stream()
                .filter(task -> !node.isEmpty() && !task.getNodeId().isEmpty() && !task.getNodeId().equals(node))
                .filter(task -> task.getStatus().getState().getNumber() >= TaskState.STARTING_VALUE)
                .sorted(TaskTexts.BY_SLOT)
                .toList());
    }
}
