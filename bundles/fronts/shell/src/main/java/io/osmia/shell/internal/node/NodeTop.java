package io.osmia.shell.internal.node;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.UsageTable;
import io.osmia.wire.osmia.ListUsageRequest;
import io.osmia.wire.swarmkit.Node;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "top", description = "Show the CPU and memory that the tasks of nodes use. 100 %% is one core.")
final class NodeTop extends SessionCommand {

    @Parameters(paramLabel = "NODE", arity = "0..*", description = "Names, IDs or ID prefixes. Default: all.")
    private List<String> nodes = new ArrayList<>();

    @Mixin
    private final OutputOptions output = new OutputOptions();

    NodeTop(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        List<Node> chosen = nodes.isEmpty()
                ? session.client().nodes().list()
                : nodes.stream().map(session::node).toList();
        UsageTable.print(session,
                ListUsageRequest.newBuilder().addAllNodeIds(chosen.stream().map(Node::getId).toList()).build(), output);
    }
}
