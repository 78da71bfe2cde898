package io.osmia.shell.internal.node;

import io.osmia.client.NodeName;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.EachOf;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.wire.osmia.PlanChange;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.RemoveNodeRequest;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "rm", description = "Remove nodes permanently: their certificates are no longer accepted.")
final class NodeRm extends SessionCommand {

    @Parameters(paramLabel = "NODE", arity = "1..*", description = "Names, IDs or ID prefixes.")
    private List<String> nodes = new ArrayList<>();

    @Option(names = {"-f",
        "--force"}, description = "Remove nodes even if they are not down. A manager must be demoted first.")
    private boolean force;

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    @Mixin
    private final PlanOptions plan = new PlanOptions();

    NodeRm(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        if (plan.isAsked()) {
            exitWith(plan.show(session, () -> nodes.stream()
                    .map(given -> session.node(given).getId()).distinct()
                    .map(id -> PlanChange.newBuilder()
                            .setRemoveNode(RemoveNodeRequest.newBuilder().setNodeId(id).setForce(force)).build())
                    .toList()));
            return;
        }
        EachOf.these(nodes, node -> NodeRefusals.advised(node, given -> {
            Node found = session.node(given);
            session.control()
                    .removeNode(RemoveNodeRequest.newBuilder()
                            .setNodeId(found.getId())
                            .setForce(force)
                            .build());
            output.print(session, found.getId(), given, "node " + NodeName.of(found) + " removed");
        }));
    }
}
