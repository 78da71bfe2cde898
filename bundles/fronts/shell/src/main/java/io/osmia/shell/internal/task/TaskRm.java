package io.osmia.shell.internal.task;

import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.EachOf;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.swarmkit.RemoveTaskRequest;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "rm", description = "Remove tasks.")
final class TaskRm extends SessionCommand {

    @Parameters(paramLabel = "TASK", arity = "1..*", description = "IDs, ID prefixes, or SERVICE.SLOT.")
    private List<String> tasks = new ArrayList<>();

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    TaskRm(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        EachOf.these(tasks, given -> {
            Task found = session.client().tasks().get(given);
            session.control()
                    .removeTask(RemoveTaskRequest.newBuilder().setTaskId(found.getId()).build());
            output.print(session, found.getId(), given, "task " + found.getId() + " removed");
        });
    }
}
