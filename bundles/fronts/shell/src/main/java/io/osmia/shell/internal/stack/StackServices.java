package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.service.ServiceLs;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "services", description = "List the services of a stack.")
final class StackServices extends ServiceLs {

    @Parameters(paramLabel = "STACK", description = "Name of the stack.")
    private String name = "";

    StackServices(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Service> ask() {
        return StackName.services(session, name);
    }
}
