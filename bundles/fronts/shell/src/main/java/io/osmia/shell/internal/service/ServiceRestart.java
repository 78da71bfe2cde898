package io.osmia.shell.internal.service;

import io.osmia.client.OptimisticUpdate;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "restart", description = "Replace all tasks of a service, at the pace of an update.")
final class ServiceRestart extends SessionCommand {

    @Parameters(paramLabel = "SERVICE", description = "Name, id or the start of an id.")
    private String service = "";

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    ServiceRestart(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws Exception {
        wait.check();
        Service updated = OptimisticUpdate.of(this::restart);
        output.print(session, updated.getId(), updated.getId(),
                "the tasks of service " + updated.getSpec().getAnnotations().getName() + " are being replaced");
        session.out().flush();
        wait.await(session, updated);
    }

    private Service restart() {
        Service found = session.client().services().get(service);
        ServiceSpec.Builder spec = found.getSpec().toBuilder();
        spec.getTaskBuilder().setForceUpdate(spec.getTask().getForceUpdate() + 1);
        return ServiceUpdate.submit(session, found, spec);
    }
}
