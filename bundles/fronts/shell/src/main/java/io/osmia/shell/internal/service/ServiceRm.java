package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.EachOf;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.wire.osmia.PlanChange;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "rm", description = "Remove services; their processes are stopped.")
final class ServiceRm extends SessionCommand {

    @Parameters(paramLabel = "SERVICE", arity = "1..*", description = "Names, IDs or ID prefixes.")
    private List<String> services = new ArrayList<>();

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    @Mixin
    private final PlanOptions plan = new PlanOptions();

    ServiceRm(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        if (plan.isAsked()) {
            exitWith(plan.show(session, () -> services.stream()
                    .map(given -> session.client().services().get(given).getId()).distinct()
                    .map(id -> PlanChange.newBuilder()
                            .setRemoveService(RemoveServiceRequest.newBuilder().setServiceId(id)).build())
                    .toList()));
            return;
        }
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
