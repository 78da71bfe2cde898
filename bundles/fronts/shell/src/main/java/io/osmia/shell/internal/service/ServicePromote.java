package io.osmia.shell.internal.service;

import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StagingLabels;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.plan.Changes;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.wire.osmia.PromoteServiceRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "promote", description = "Let a canary update continue, or switch the traffic of a blue-green update to its new tasks.")
final class ServicePromote extends ServiceChangeCommand {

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
        String id = find().getId();
        Service promoted =
                session.promotions().promoteService(PromoteServiceRequest.newBuilder().setServiceId(id).build())
                        .getService();
        reportAndWait(promoted, "service " + promoted.getSpec().getAnnotations().getName() + " promoted", false);
    }

    private UpdateServiceRequest asUpdate() {
        Service found = find();
        ServiceSpec.Builder spec = found.getSpec().toBuilder();
        spec.getAnnotationsBuilder().putLabels(ServiceSettings.PROMOTE.key(), StagingLabels.NOW);
        return ServiceUpdate.request(found, spec);
    }
}
