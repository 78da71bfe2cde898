package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.NodeConnection;
import picocli.CommandLine.Command;

@Command(name = "start", description = "Start a stopped replica, such as db.2.")
final class ServiceStart extends ServiceChangeCommand {

    ServiceStart(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        wait.check();
        ServiceSlot slot = ServiceSlot.find(session, service);
        session.localVolumes().startSlot(slot.request(false));
        reportAndWait(slot.service(), slot.name() + " may start", true);
    }
}
