package io.osmia.shell.internal.service;

import io.osmia.client.OptimisticUpdate;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import picocli.CommandLine.Command;

@Command(name = "restart", description = "Replace all tasks of a service, at the pace of an update.")
final class ServiceRestart extends ServiceChangeCommand {

    ServiceRestart(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws Exception {
        wait.check();
        Service updated = OptimisticUpdate.of(this::restart);
        reportAndWait(updated,
                "the tasks of service " + updated.getSpec().getAnnotations().getName() + " are being replaced", false);
    }

    private Service restart() {
        Service found = find();
        ServiceSpec.Builder spec = found.getSpec().toBuilder();
        spec.getTaskBuilder().setForceUpdate(spec.getTask().getForceUpdate() + 1);
        return ServiceUpdate.submit(session, found, spec);
    }
}
