package io.osmia.shell.internal.service;

import io.osmia.client.OptimisticUpdate;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.plan.Changes;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "rollback", description = "Undo the last update of a service. A second rollback applies it again.")
final class ServiceRollback extends SessionCommand {

    @Parameters(paramLabel = "SERVICE", description = "Name, id or the start of an id.")
    private String service = "";

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final PlanOptions plan = new PlanOptions();

    ServiceRollback(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws Exception {
        wait.check();
        Supplier<UpdateServiceRequest> request = () -> request(session.client().services().get(service));
        if (plan.isAsked(wait.isAsked())) {
            exitWith(plan.show(session, () -> List.of(Changes.of(request.get()))));
            return;
        }
        Service rolledBack = OptimisticUpdate.of(() -> session.control().updateService(request.get()).getService());
        output.print(session, rolledBack.getId(), rolledBack.getId(), "service "
                + rolledBack.getSpec().getAnnotations().getName() + " is as it was before its last update");
        session.out().flush();
        wait.await(session, rolledBack, true, session.err());
    }

    static UpdateServiceRequest request(Service found) {
        if (!found.hasPreviousSpec()) {
            throw Failure.refused("service " + found.getSpec().getAnnotations().getName()
                    + " was never updated, so there is nothing to take back");
        }
        return UpdateServiceRequest.newBuilder()
                .setServiceId(found.getId())
                .setServiceVersion(found.getMeta().getVersion())
                .setSpec(found.getSpec())
                .setRollback(UpdateServiceRequest.Rollback.PREVIOUS)
                .build();
    }
}
