package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.service.ServiceLs;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "services", description = "List the services of a stack.")
final class StackServices extends ServiceLs {

    @Parameters(paramLabel = "STACK|SERVICE", arity = "0..*", description = "A stack, or services of the Compose project in this folder. Default: all of that project.")
    private List<String> words = new ArrayList<>();

    @Mixin
    private final ProjectOptions project = new ProjectOptions();

    StackServices(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Service> ask() {
        return StackPart.ofStackOrServices(session, project, words).services();
    }
}
