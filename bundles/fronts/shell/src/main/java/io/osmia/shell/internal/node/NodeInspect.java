package io.osmia.shell.internal.node;

import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.InspectCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OptionalQueries;
import io.osmia.shell.internal.command.TaskReader;
import io.osmia.shell.internal.command.TaskTable;
import io.osmia.wire.osmia.NodeEvidence;
import io.osmia.wire.swarmkit.ListTasksRequest.Filters;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "inspect", description = "Show details of a node.")
final class NodeInspect extends InspectCommand<Node> {

    @Parameters(paramLabel = "NODE", description = "Name, ID or ID prefix.")
    private String node = "";

    @Option(names = {"-a", "--all"}, description = "Include stopped and replaced tasks.")
    private boolean all;

    NodeInspect(NodeConnection session) {
        super(session);
    }

    @Override
    protected Node find() {
        return session.node(node);
    }

    @Override
    protected void print(Node found) {
        Optional<NodeEvidence> evidence = OptionalQueries.evidence(session, found.getId());
        // Without evidence there is no leader to ask.
        NodeSummary.of(found, evidence, evidence.flatMap(_ -> OptionalQueries.space(session, found.getId())),
                session.now()).print(session.out());
        session.out().println();
        TaskReader reader = new TaskReader(session);
        List<Task> tasks = reader.list(Filters.newBuilder().addNodeIds(found.getId()));
        new TaskTable(session, reader)
                .printDetailed(tasks.stream().filter(task -> all || TaskFacts.isWanted(task)).toList());
    }
}
