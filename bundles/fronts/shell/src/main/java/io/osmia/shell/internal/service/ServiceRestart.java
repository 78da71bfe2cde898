package io.osmia.shell.internal.service;

import io.osmia.client.OptimisticUpdate;
import io.osmia.shell.internal.command.GateOverride;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "restart", description = "Restart a service as a rolling update, or one replica, such as db.2.")
final class ServiceRestart extends ServiceChangeCommand {

    @Mixin
    private final GateOverride override = new GateOverride();

    ServiceRestart(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws Exception {
        wait.check();
        if (ServiceSlot.isName(service)) {
            restart(ServiceSlot.find(session, service));
            return;
        }
        Service updated = OptimisticUpdate.of(this::restart);
        override.applyTo(session, updated);
        reportAndWait(updated,
                "the tasks of service " + updated.getSpec().getAnnotations().getName() + " are being replaced", false);
    }

    private Service restart() {
        Service found = find();
        ServiceSpec.Builder spec = found.getSpec().toBuilder();
        spec.getTaskBuilder().setForceUpdate(spec.getTask().getForceUpdate() + 1);
        return ServiceUpdate.submit(session, found, spec);
    }

    private void restart(ServiceSlot slot) {
        slot.awaitEnd(session.localVolumes().restartSlot(slot.request(override.isAsked())), wait);
        // The status of an earlier rollback remains, and is no failure of this command.
        reportAndWait(slot.service(), "the task of " + slot.name() + " is being replaced", true);
    }
}
