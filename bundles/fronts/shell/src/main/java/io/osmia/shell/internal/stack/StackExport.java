package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.Warning;
import io.osmia.stack.Stacks;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "export", description = "Print a running stack as a Compose file. Its secrets are declared as external.")
final class StackExport extends SessionCommand {

    @Parameters(paramLabel = "STACK", description = "Name of the stack.")
    private String name = "";

    StackExport(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        StackName.services(session, name);
        session.out().print(new Stacks(session.client()).export(name, warning -> Warning.print(session, warning)));
    }
}
