package io.osmia.shell.internal.task;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.TaskLookup;
import io.osmia.wire.osmia.ReadLogsRequest;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "logs", description = "Show what tasks print.")
final class TaskLogs extends SessionCommand {

    @Parameters(paramLabel = "TASK", arity = "1..*", description = "Ids, starts of ids, service.slot, or services with one task.")
    private List<String> tasks = new ArrayList<>();

    @Mixin
    private final LogOptions options = new LogOptions();

    TaskLogs(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        ReadLogsRequest.Builder request = options.request();
        for (String given : tasks) {
            request.addTaskIds(TaskLookup.get(session, given).getId());
        }
        new LogOutput(session, options, request.build()).print();
    }
}
