package io.osmia.shell.internal.why;

import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.command.InspectCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.command.Slots;
import io.osmia.shell.internal.command.TaskTexts;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.shell.internal.text.Words;
import io.osmia.wire.osmia.ListObjectionsRequest;
import io.osmia.wire.osmia.ListObjectionsResponse;
import io.osmia.wire.osmia.NodeObjections;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "why", description = "Tell for each node why a task does not run there.")
public final class TaskWhy extends InspectCommand<ListObjectionsResponse> {

    public static final Entry ENTRY = Entry.command("why", TaskWhy::new).calling("Placements/ListObjections");

    @Parameters(paramLabel = "TASK", description = "Id, start of an id, or service.slot.")
    private String given = "";

    private Task task = Task.getDefaultInstance();

    TaskWhy(NodeConnection session) {
        super(session);
    }

    @Override
    protected ListObjectionsResponse find() {
        task = session.client().tasks().get(given);
        return session.placements()
                .listObjections(ListObjectionsRequest.newBuilder().setTaskId(task.getId()).build());
    }

    @Override
    protected void print(ListObjectionsResponse found) {
        NodeNames names = NodeNames.ask(session);
        Words.print(session.out(), new Slots(session).name(task, task.getNodeId()) + ": ", state(names));
        if (task.getStatus().getState().getNumber() > TaskState.PENDING_VALUE) {
            return; // the task has a node, so the reasons against other nodes do not matter
        }
        session.out().println();
        TextTable table = new TextTable("Node", "Why Not");
        found.getNodesList().stream()
                .sorted(Comparator.comparing(node -> names.get(node.getNodeId())))
                .forEach(node -> table.row(names.get(node.getNodeId()), reasons(node)));
        table.print(session.out());
    }

    private String state(NodeNames names) {
        String why = TaskTexts.why(task);
        String node = task.getNodeId().isEmpty() ? "" : " on " + names.get(task.getNodeId());
        return TaskTexts.lastState(task, session.now()) + node + (why.isEmpty() ? "" : ", " + why);
    }

    private static String reasons(NodeObjections node) {
        List<String> reasons = node.getReasonsList();
        return reasons.isEmpty() ? "nothing is known against it; see the reason above" : String.join("; ", reasons);
    }
}
