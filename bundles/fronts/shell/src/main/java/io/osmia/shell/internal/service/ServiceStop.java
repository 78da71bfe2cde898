package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.GateOverride;
import io.osmia.shell.internal.command.NodeConnection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "stop", description = "Stop one replica with local volumes, such as db.2, until 'service start'.")
final class ServiceStop extends ServiceChangeCommand {

    @Mixin
    private final GateOverride override = new GateOverride();

    ServiceStop(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        wait.check();
        ServiceSlot slot = ServiceSlot.find(session, service);
        slot.awaitEnd(session.localVolumes().stopSlot(slot.request(override.isAsked())), wait);
        report(slot.service(), slot.name() + " stays stopped until 'osmia service start " + slot.name() + "'");
    }
}
