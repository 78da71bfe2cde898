package io.osmia.shell.internal.node;

import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OptionalQueries;
import io.osmia.shell.internal.command.TaskListCommand;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "ps", description = "List the tasks of nodes.")
final class NodePs extends TaskListCommand {

    @Parameters(paramLabel = "NODE", arity = "0..*", description = "Names, ids or starts of ids. Default: the node that answers.")
    private List<String> nodes = new ArrayList<>();

    NodePs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Task> ask() {
        ListTasksRequest.Builder request = ListTasksRequest.newBuilder();
        for (String node : nodes) {
            request.getFiltersBuilder().addNodeIds(session.node(node).getId());
        }
        if (nodes.isEmpty()) {
            request.getFiltersBuilder().addNodeIds(answeringNode());
        }
        return session.control().listTasks(request.build()).getTasksList().stream()
                .filter(this::isShown)
                .sorted(TaskFacts.BY_SLOT)
                .toList();
    }

    private String answeringNode() {
        String id = OptionalQueries.nodeId(session);
        if (id.isEmpty()) {
            throw Failure.refused("this manager does not report its own id; name a node, as in 'osmia node ps NODE'");
        }
        return id;
    }
}
