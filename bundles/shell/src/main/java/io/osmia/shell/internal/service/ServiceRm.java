package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.EachOf;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "rm", description = "Remove services; their processes are stopped.")
final class ServiceRm extends SessionCommand {

    @Parameters(paramLabel = "SERVICE", arity = "1..*", description = "Names, ids or starts of ids.")
    private List<String> services = new ArrayList<>();

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    ServiceRm(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        EachOf.these(services, given -> {
            Service found = session.client().services().get(given);
            session.control()
                    .removeService(RemoveServiceRequest.newBuilder()
                            .setServiceId(found.getId())
                            .build());
            output.print(session, found.getId(), given,
                    "service " + found.getSpec().getAnnotations().getName() + " removed");
        });
    }
}
