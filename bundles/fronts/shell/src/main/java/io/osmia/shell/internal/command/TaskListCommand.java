package io.osmia.shell.internal.command;

import io.osmia.model.TaskFacts;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import picocli.CommandLine.Option;

/** Base of the commands that list tasks. */
public abstract class TaskListCommand extends ListCommand<Task> {

    @Option(names = {"-a", "--all"}, description = "Include stopped and replaced tasks.")
    private boolean all;

    protected final TaskReader reader;

    protected TaskListCommand(NodeConnection session) {
        super(session);
        reader = new TaskReader(session);
    }

    protected final boolean isShown(Task task) {
        return all || TaskFacts.isWanted(task);
    }

    @Override
    protected List<Runnable> readsOfPrint() {
        return List.of(() -> NodeNames.ask(session));
    }

    @Override
    protected void print(List<Task> tasks) {
        new TaskTable(session, reader).print(tasks);
    }
}
