package io.osmia.shell.internal.stack;

import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.ListCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.TaskTable;
import io.osmia.stack.Stacks;
import io.osmia.wire.swarmkit.Task;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "ps", description = "List the tasks of a stack.")
final class StackPs extends ListCommand<Task> {

    @Parameters(paramLabel = "STACK", description = "Name of the stack.")
    private String name = "";

    @Option(names = {"-a", "--all"}, description = "Also tasks that are not meant to run any more.")
    private boolean all;

    StackPs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Task> ask() {
        List<Task> tasks = new Stacks(session.client()).tasks(StackName.checked(name));
        if (tasks.isEmpty()) {
            StackName.services(session, name);
        }
        return tasks.stream().filter(task -> all || TaskFacts.isWanted(task))
                .sorted(Comparator.comparing((Task task) -> task.getServiceAnnotations().getName())
                        .thenComparing(TaskFacts.BY_SLOT))
                .toList();
    }

    @Override
    protected String id(Task task) {
        return task.getId();
    }

    @Override
    protected void print(List<Task> tasks) {
        new TaskTable(session).print(tasks);
    }
}
