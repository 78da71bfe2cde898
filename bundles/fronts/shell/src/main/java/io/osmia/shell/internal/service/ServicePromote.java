package io.osmia.shell.internal.service;

import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StagingLabels;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.plan.Changes;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.wire.osmia.PromoteServiceRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "promote", description = "Let a canary update continue, or move the traffic of a blue-green update to its new tasks.")
final class ServicePromote extends SessionCommand {

    @Parameters(paramLabel = "SERVICE", description = "Name, id or the start of an id.")
    private String service = "";

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final PlanOptions plan = new PlanOptions();

    ServicePromote(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws Exception {
        wait.check();
        if (plan.isAsked(wait.isAsked())) {
            exitWith(plan.show(session, () -> List.of(Changes.of(asUpdate()))));
            return;
        }
        String id = session.client().services().get(service).getId();
        Service promoted =
                session.promotions().promoteService(PromoteServiceRequest.newBuilder().setServiceId(id).build())
                        .getService();
        output.print(session, id, id, "service " + promoted.getSpec().getAnnotations().getName() + " promoted");
        session.out().flush();
        wait.await(session, promoted);
    }

    private UpdateServiceRequest asUpdate() {
        Service found = session.client().services().get(service);
        ServiceSpec.Builder spec = found.getSpec().toBuilder();
        spec.getAnnotationsBuilder().putLabels(ServiceSettings.PROMOTE.key(), StagingLabels.NOW);
        return ServiceUpdate.request(found, spec);
    }
}
