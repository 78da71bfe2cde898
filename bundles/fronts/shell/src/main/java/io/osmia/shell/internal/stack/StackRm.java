package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.EachOf;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.stack.StackChanges;
import io.osmia.stack.Stacks;
import io.osmia.stack.model.StackChange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "rm", description = "Remove the services, secrets, configs and networks of stacks. Volumes are kept.")
final class StackRm extends SessionCommand {

    @Parameters(paramLabel = "STACK", arity = "1..*", description = "Names of the stacks.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--wait", description = "Wait until the tasks have stopped.")
    private boolean wait;

    @Option(names = "--timeout", paramLabel = "TIME", converter = WaitOptions.Time.class, description = "How long --wait waits. Default: 5m.")
    private Duration timeout = Duration.ofMinutes(5);

    StackRm(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        remove(session, names, wait, timeout);
    }

    static void remove(NodeConnection session, List<String> names, boolean wait, Duration timeout) {
        names.forEach(StackName::checked);
        Stacks stacks = new Stacks(session.client().linearizable());
        // Records and services go first, because one stack may use the network of another.
        List<StackChange> changes = names.stream().distinct().flatMap(name -> removal(session, stacks, name).stream())
                .sorted(Comparator
                        .comparing(change -> change.action().equals("remove") && !change.kind().equals("service")))
                .toList();
        Map<String, StackChange> byText = new LinkedHashMap<>();
        changes.forEach(change -> byText.put(change.toString(), change));
        EachOf.these(List.copyOf(byText.keySet()),
                text -> new StackChanges(List.of(Objects.requireNonNull(byText.get(text))))
                        .apply(session.client(), change -> StackRun.print(session, change)));
        if (wait) {
            Instant end = session.now().plus(timeout);
            names.forEach(name -> new StackRun(session, name).awaitStop(_ -> true, end));
        }
    }

    private static List<StackChange> removal(NodeConnection session, Stacks stacks, String name) {
        List<StackChange> changes = stacks.removal(name).changes();
        if (changes.isEmpty()) {
            throw StackName.notFound(session, name);
        }
        return changes;
    }
}
