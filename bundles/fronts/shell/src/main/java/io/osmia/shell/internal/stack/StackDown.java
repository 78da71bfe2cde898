package io.osmia.shell.internal.stack;

import io.osmia.settings.StartOrder;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.stack.Stack;
import io.osmia.stack.StackChanges;
import io.osmia.stack.Stacks;
import io.osmia.stack.model.StackChange;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "down", description = "Remove the stack of a Compose project, or some of its services. Volumes are kept.")
final class StackDown extends SessionCommand {

    private static final String AGAIN = "run the command again";

    @Parameters(paramLabel = "STACK|SERVICE", arity = "0..*", description = "Stacks, as for 'stack rm', or services if you give -p or -f. Default: the whole project.")
    private List<String> words = new ArrayList<>();

    @Mixin
    private final ProjectOptions.WithShortFile project = new ProjectOptions.WithShortFile();

    @Option(names = "--remove-orphans", description = "No effect: services that are no longer in the files are always removed with their stack.")
    boolean removeOrphans;

    @Option(names = "--wait", description = "Wait until the tasks have stopped. Default unless you name stacks.")
    private boolean wait;

    @Option(names = "--timeout", paramLabel = "TIME", converter = WaitOptions.Time.class, description = "How long to wait. Default: 5m.")
    private Duration timeout = Duration.ofMinutes(5);

    StackDown(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        if (namesStacks()) {
            StackRm.remove(session, words, wait, timeout);
            return;
        }
        StackRun steps = new StackRun(session, project.stackToChange(session));
        StackChanges removal = new Stacks(session.client().linearizable()).removal(steps.name());
        if (words.isEmpty() && removal.changes().isEmpty()) {
            steps.say("stack " + steps.name() + " is not deployed");
            return;
        }
        List<Service> services =
                words.isEmpty() ? steps.services() : new StackPart(session, steps.name(), words).services();
        Instant end = session.now().plus(timeout);
        // A removal first records what the services need when they return.
        steps.apply(removal.only(change -> !change.action().equals("remove")), AGAIN);
        for (List<String> wave : StartOrder.waves(services.stream().map(Service::getSpec).toList()).reversed()) {
            steps.apply(removal.only(change -> removes(change, wave)), AGAIN);
            steps.awaitStop(wave::contains, end);
        }
        if (words.isEmpty()) {
            List<String> gone = services.stream().map(StackPart::name).toList();
            steps.apply(removal.only(change -> change.action().equals("remove") && !removes(change, gone)), AGAIN);
            steps.awaitStop(_ -> true, end);
        }
    }

    private static boolean removes(StackChange change, List<String> services) {
        return change.request().hasRemoveService() && services.contains(change.name());
    }

    private boolean namesStacks() {
        if (words.isEmpty() || !project.name.isEmpty() || !project.files().isEmpty()) {
            return false;
        }
        if (!(project.peek(session).orElse(null) instanceof Stack files) || !files.keys().containsAll(words)
                || words.equals(List.of(files.name()))) {
            return true;
        }
        throw Failure.usage(
                ("'%1$s' is a service of this project, but arguments are read as stack names;"
                        + " write 'osmia stack down -p %2$s %1$s' for services,"
                        + " or 'osmia stack rm %1$s' for stacks")
                        .formatted(String.join(" ", words), files.name()));
    }
}
