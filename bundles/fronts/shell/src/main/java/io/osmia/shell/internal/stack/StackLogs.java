package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.task.LogOptions;
import io.osmia.shell.internal.task.LogOutput;
import io.osmia.wire.osmia.ReadLogsRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "logs", description = "Show what the tasks of a stack print.")
final class StackLogs extends SessionCommand {

    @Parameters(paramLabel = "STACK", description = "Name of the stack.")
    private String name = "";

    @Mixin
    private final LogOptions options = new LogOptions();

    StackLogs(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        ReadLogsRequest.Builder request = options.request();
        StackName.services(session, name).forEach(service -> request.addServiceIds(service.getId()));
        new LogOutput(session, options, request.build()).print();
    }
}
