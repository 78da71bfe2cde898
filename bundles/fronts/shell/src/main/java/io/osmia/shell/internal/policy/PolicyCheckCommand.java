package io.osmia.shell.internal.policy;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.osmia.CheckPoliciesRequest;
import io.osmia.wire.osmia.CheckPoliciesResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "check", description = "List the stored objects that the policies would refuse today.")
final class PolicyCheckCommand extends SessionCommand {

    @Parameters(paramLabel = "POLICY", arity = "0..1", description = "The policy to check. Default: all, including those in shadow mode.")
    private String policy = "";

    @Mixin
    private final OutputOptions output = new OutputOptions();

    PolicyCheckCommand(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        CheckPoliciesResponse check =
                session.policies().checkPolicies(CheckPoliciesRequest.newBuilder().setPolicy(policy).build());
        if (!output.printedJson(session.out(), check)) {
            print(check);
        }
        if (check.getRefusedObjects() > 0) {
            throw Failure.refused(check.getRefusedObjects() + " of " + check.getCheckedObjects()
                    + " stored objects would be refused");
        }
    }

    private void print(CheckPoliciesResponse check) {
        if (check.getFindingsCount() == 0) {
            session.out().println("No findings. Objects checked: " + check.getCheckedObjects());
            return;
        }
        TextTable table = new TextTable("Object", "Policy", "Rule", "Effect", "Reason");
        check.getFindingsList()
                .forEach(finding -> table.row(finding.getKind() + " " + finding.getName(), finding.getPolicy(),
                        finding.getRule(), PolicyCommands.effect(finding), finding.getReason()));
        table.print(session.out());
    }
}
