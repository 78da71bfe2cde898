package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.stack.StackChanges;
import io.osmia.stack.StackRollback;
import io.osmia.stack.model.StackChange;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "rollback", description = "Roll a stack back to its last working revision.")
final class StackRollbackCommand extends SessionCommand {

    @Parameters(paramLabel = "STACK", description = "Name of the stack.")
    private String name = "";

    @Option(names = "--to", paramLabel = "REVISION", description = "Roll back to this revision of 'osmia stack history' instead.")
    private @Nullable Long revision;

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final PlanOptions plan = new PlanOptions();

    StackRollbackCommand(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        wait.check();
        boolean planned = plan.isAsked(wait.isAsked());
        StackName.services(session, name); // refuses an unknown stack
        StackRun steps = new StackRun(session, name);
        StackRollback history = steps.history();
        long target = revision != null ? revision : steps.prepare(history::previous);
        Supplier<StackChanges> preparation = () -> steps.prepare(() -> history.to(target, steps::warn));
        if (planned) {
            exitWith(plan.show(session, () -> preparation.get().changes().stream().map(StackChange::planned).toList()));
            return;
        }
        steps.rollBack(steps.prepare(() -> history.keepingStack(preparation.get(), target)), target);
        session.out().println("stack " + name + " is rolling back to revision " + target);
        session.out().flush();
        if (wait.isAsked()) {
            StackWait.await(session, steps.services(), service -> wait.waitFor(session, service).expectRollback(),
                    session.err(), false);
            session.out().println("stack " + name + " is at revision " + target);
        }
    }
}
