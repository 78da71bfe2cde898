package io.osmia.shell.internal.node;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OptionalQueries;
import io.osmia.shell.internal.command.TaskListCommand;
import io.osmia.wire.swarmkit.ListTasksRequest.Filters;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "ps", description = "List the tasks of nodes.")
final class NodePs extends TaskListCommand {

    @Parameters(paramLabel = "NODE", arity = "0..*", description = "Names, IDs or ID prefixes. Default: the node that you are connected to.")
    private List<String> nodes = new ArrayList<>();

    NodePs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Task> ask() {
        Filters.Builder filters = Filters.newBuilder();
        for (String node : nodes) {
            filters.addNodeIds(session.node(node).getId());
        }
        if (nodes.isEmpty()) {
            filters.addNodeIds(answeringNode());
        }
        return reader.list(filters).stream().filter(this::isShown).toList();
    }

    private String answeringNode() {
        String id = OptionalQueries.nodeId(session);
        if (id.isEmpty()) {
            throw Failure.refused("this manager does not report its own id; name a node, as in 'osmia node ps NODE'");
        }
        return id;
    }
}
