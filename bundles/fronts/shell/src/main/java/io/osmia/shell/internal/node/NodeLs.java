package io.osmia.shell.internal.node;

import io.osmia.client.NodeName;
import io.osmia.model.NodeSoftware;
import io.osmia.shell.internal.command.ListCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OptionalQueries;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;

@Command(name = "ls", description = "List nodes.", footer = {"",
    "A star after the id or name marks the node that you are connected to. At a terminal, the leader is shown as such;",
    "elsewhere, a star after the reachability marks it."})
final class NodeLs extends ListCommand<Node> {

    NodeLs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Node> ask() {
        return session.control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                .sorted(Comparator.comparing(NodeName::of).thenComparing(Node::getId))
                .toList();
    }

    @Override
    protected List<Runnable> readsOfPrint() {
        return List.of(() -> OptionalQueries.nodeId(session));
    }

    @Override
    protected void print(List<Node> nodes) {
        String own = OptionalQueries.nodeId(session);
        TextTable table =
                new TextTable("ID", "Name", "Membership", "Status", "Availability", "Manager Status", "Version");
        for (Node node : nodes) {
            table.row(
                    node.getId().equals(own) ? own + " *" : node.getId(),
                    NodeName.of(node),
                    node.getSpec().getMembership().name(),
                    node.getStatus().getState().name(),
                    node.getSpec().getAvailability().name(),
                    managerStatus(node),
                    NodeSoftware.version(node));
        }
        table.print(session.out());
    }

    private String managerStatus(Node node) {
        if (node.hasManagerStatus()) {
            boolean leads = node.getManagerStatus().getLeader();
            return leads && AtTerminal.is(session.out())
                    ? "Leader"
                    : node.getManagerStatus().getReachability().name() + (leads ? " *" : "");
        }
        return node.getSpec().getDesiredRole() == NodeRole.MANAGER ? "UNKNOWN" : "";
    }
}
