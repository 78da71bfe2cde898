package io.osmia.shell.internal.plugin;

import io.osmia.shell.internal.command.InspectCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.osmia.ListShadowDecisionsRequest;
import io.osmia.wire.osmia.ListShadowDecisionsResponse;
import io.osmia.wire.osmia.ShadowDifference;
import io.osmia.wire.osmia.ShadowTotal;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "diff", description = "Show where a strategy in shadow mode would have placed tasks on other nodes.")
final class StrategyDiff extends InspectCommand<ListShadowDecisionsResponse> {

    @Parameters(paramLabel = "SERVICE", arity = "0..1", description = "Name, ID or ID prefix; default: all services.")
    private String service = "";

    StrategyDiff(NodeConnection session) {
        super(session);
    }

    @Override
    protected ListShadowDecisionsResponse find() {
        ListShadowDecisionsRequest.Builder request = ListShadowDecisionsRequest.newBuilder();
        if (!service.isEmpty()) {
            request.setServiceId(session.client().services().get(service).getId());
        }
        return session.placements().listShadowDecisions(request.build());
    }

    @Override
    protected void print(ListShadowDecisionsResponse decisions) {
        if (decisions.getTotalsCount() == 0) {
            session.out()
                    .println(
                            "Nothing to compare: set the label osmia.strategy.shadow on a service or on the cluster. It applies to"
                                    + " tasks that are scheduled afterwards.");
            return;
        }
        totals(decisions.getTotalsList());
        if (decisions.getDifferencesCount() > 0) {
            session.out().println();
            differences(decisions.getDifferencesList());
        }
    }

    private void totals(List<ShadowTotal> totals) {
        TextTable table = new TextTable("Service", "Strategy", "Shadow", "Tasks", "Different", "Problem");
        totals.forEach(total -> table.row(
                total.getServiceName(),
                total.getStrategy(),
                total.getShadow(),
                Long.toString(total.getTasks()),
                Long.toString(total.getDifferent()),
                total.getProblem()));
        if (totals.size() > 1) {
            table.row(
                    "(all)", "", "",
                    Long.toString(totals.stream().mapToLong(ShadowTotal::getTasks).sum()),
                    Long.toString(totals.stream().mapToLong(ShadowTotal::getDifferent).sum()),
                    "");
        }
        table.print(session.out());
    }

    private void differences(List<ShadowDifference> differences) {
        NodeNames names = NodeNames.ask(session);
        TextTable table = new TextTable("Service", "Tasks", "Node", "Rank", "Shadow Node", "Shadow Rank");
        differences.forEach(difference -> table.row(
                difference.getServiceName(),
                Long.toString(difference.getTasks()),
                names.get(difference.getNodeId()),
                rank(difference.getRank(), difference),
                difference.getShadowNodeId().isEmpty() ? "none" : names.get(difference.getShadowNodeId()),
                rank(difference.getShadowRank(), difference)));
        table.print(session.out());
    }

    private static String rank(int rank, ShadowDifference difference) {
        return rank == 0 ? "" : rank + " of " + difference.getNodes();
    }
}
