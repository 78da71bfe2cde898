package io.osmia.shell.internal.service;

import io.osmia.client.OptimisticUpdate;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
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

    ServiceRollback(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws Exception {
        wait.check();
        Service rolledBack = OptimisticUpdate.of(() -> rollBack(session, session.client().services().get(service)));
        output.print(session, rolledBack.getId(), rolledBack.getId(), "service "
                + rolledBack.getSpec().getAnnotations().getName() + " is as it was before its last update");
        session.out().flush();
        wait.await(session, rolledBack, true, session.err());
    }

    static Service rollBack(NodeConnection session, Service found) {
        if (!found.hasPreviousSpec()) {
            throw Failure.refused("service " + found.getSpec().getAnnotations().getName()
                    + " was never updated, so there is nothing to take back");
        }
        return session.control()
                .updateService(UpdateServiceRequest.newBuilder()
                        .setServiceId(found.getId())
                        .setServiceVersion(found.getMeta().getVersion())
                        .setSpec(found.getSpec())
                        .setRollback(UpdateServiceRequest.Rollback.PREVIOUS)
                        .build())
                .getService();
    }
}
