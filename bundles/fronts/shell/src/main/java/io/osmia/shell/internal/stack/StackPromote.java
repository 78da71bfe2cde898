package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.stack.StackPromotion;
import io.osmia.stack.model.StackException;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "promote", description = "Promote all canary and blue-green updates of a stack.")
final class StackPromote extends SessionCommand {

    @Parameters(paramLabel = "STACK", description = "Name of the stack.")
    private String name = "";

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    StackPromote(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        wait.check();
        List<Service> services = StackName.services(session, name);
        StackPromotion promotion;
        try {
            promotion = StackPromotion.of(name, services);
        } catch (StackException e) {
            throw Failure.refused(e.problems().getFirst());
        }
        promotion.run(session.client(), service -> new StackRun(session, name).say("service " + service + " promoted"));
        if (wait.isAsked()) {
            StackWait.await(session, promotion.services(), service -> wait.waitFor(session, service), session.err(),
                    false);
        }
    }

}
