package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.wire.swarmkit.Service;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Base of the commands that change one service and can wait for its tasks. */
abstract class ServiceChangeCommand extends SessionCommand {

    @Parameters(paramLabel = "SERVICE", description = "Name, ID or ID prefix.")
    String service = "";

    @Mixin
    final WaitOptions wait = new WaitOptions();

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    /** The service as {@link #find} has last read it. */
    Service read = Service.getDefaultInstance();

    ServiceChangeCommand(NodeConnection session) {
        super(session);
    }

    final Service find() {
        read = session.client().services().get(service);
        return read;
    }

    /** @param rollback whether the service is rolled back on purpose */
    final void reportAndWait(Service changed, String sentence, boolean rollback) {
        report(changed, sentence);
        wait.await(session, changed, rollback, output.isQuiet());
    }

    final void report(Service changed, String sentence) {
        output.print(session, changed.getId(), changed.getId(), sentence);
        session.out().flush();
    }
}
