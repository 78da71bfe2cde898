package io.osmia.shell.internal.stack;

import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.TaskListCommand;
import io.osmia.stack.Stacks;
import io.osmia.wire.swarmkit.Task;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "ps", description = "List the tasks of a stack.")
final class StackPs extends TaskListCommand {

    @Parameters(paramLabel = "STACK", description = "Name of the stack.")
    private String name = "";

    StackPs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Task> ask() {
        List<Task> tasks = new Stacks(session.client()).tasks(StackName.checked(name));
        if (tasks.isEmpty()) {
            StackName.services(session, name);
        }
        return tasks.stream().filter(this::isShown)
                .sorted(Comparator.comparing((Task task) -> task.getServiceAnnotations().getName())
                        .thenComparing(TaskFacts.BY_SLOT))
                .toList();
    }
}
