package io.osmia.shell.internal.task;

import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.TaskListCommand;
import io.osmia.wire.swarmkit.ListTasksRequest;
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
        return session.control().listTasks(ListTasksRequest.getDefaultInstance()).getTasksList().stream()
                .filter(this::isShown)
                .sorted(TaskFacts.BY_SLOT)
                .toList();
    }
}
