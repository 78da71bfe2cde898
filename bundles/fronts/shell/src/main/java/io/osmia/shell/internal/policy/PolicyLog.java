package io.osmia.shell.internal.policy;

import io.osmia.shell.internal.command.InspectCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.osmia.ListPoliciesRequest;
import io.osmia.wire.osmia.ListPoliciesResponse;
import picocli.CommandLine.Command;

@Command(name = "log", description = "Show the recent refusals and warnings of policies, including those in shadow mode.")
final class PolicyLog extends InspectCommand<ListPoliciesResponse> {

    PolicyLog(NodeConnection session) {
        super(session);
    }

    @Override
    protected ListPoliciesResponse find() {
        return session.policies().listPolicies(ListPoliciesRequest.getDefaultInstance());
    }

    @Override
    protected void print(ListPoliciesResponse answer) {
        TextTable table = new TextTable("When", "Who", "Object", "Policy", "Rule", "Effect", "Reason");
        answer.getRecentList()
                .forEach(finding -> table.row(Age.of(finding.getTime(), session.now()), finding.getRequester(),
                        finding.getKind() + " " + finding.getName(), finding.getPolicy(), finding.getRule(),
                        PolicyCommands.effect(finding), finding.getReason()));
        table.print(session.out());
    }
}
