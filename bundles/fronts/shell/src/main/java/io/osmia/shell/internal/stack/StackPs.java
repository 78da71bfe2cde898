package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.TaskListCommand;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "ps", description = "List the tasks of a stack.")
final class StackPs extends TaskListCommand {

    @Parameters(paramLabel = "STACK|SERVICE", arity = "0..*", description = "A stack, or services of the Compose project in this folder. Default: all of that project.")
    private List<String> words = new ArrayList<>();

    @Mixin
    private final ProjectOptions project = new ProjectOptions();

    StackPs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Task> ask() {
        StackPart part = StackPart.ofStackOrServices(session, project, words);
        List<Task> tasks = part.tasks(reader);
        if (tasks.isEmpty()) {
            part.services(); // refuses unknown names
        }
        return tasks.stream().filter(this::isShown).toList();
    }
}
