package io.osmia.shell.internal.task;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.TaskListCommand;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import picocli.CommandLine.Command;

@Command(name = "ls", description = "List tasks.")
final class TaskLs extends TaskListCommand {

    TaskLs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Task> ask() {
        return reader.all().stream().filter(this::isShown).toList();
    }
}
