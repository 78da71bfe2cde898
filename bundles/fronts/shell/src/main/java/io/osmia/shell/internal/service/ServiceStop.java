package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.NodeConnection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "stop", description = "Stop one slot with local volumes, such as db.2, until 'service start'.")
final class ServiceStop extends ServiceChangeCommand {

    @Option(names = "--allow-unavailable", description = "Stop tasks even if more replicas are then unready than --max-unavailable allows.")
    private boolean allowUnavailable;

    ServiceStop(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        wait.check();
        ServiceSlot slot = ServiceSlot.find(session, service);
        slot.awaitEnd(session.localVolumes().stopSlot(slot.request(allowUnavailable)), wait);
        report(slot.service(), slot.name() + " stays stopped until 'osmia service start " + slot.name() + "'");
    }
}
