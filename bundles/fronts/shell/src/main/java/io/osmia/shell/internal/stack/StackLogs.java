package io.osmia.shell.internal.stack;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.task.LogOptions;
import io.osmia.shell.internal.task.LogOutput;
import io.osmia.wire.osmia.ReadLogsRequest;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "logs", description = "Show the logs of a stack.")
final class StackLogs extends SessionCommand {

    @Parameters(paramLabel = "STACK|SERVICE", arity = "0..*", description = "A stack, or services of the Compose project in this folder. Default: all of that project.")
    private List<String> words = new ArrayList<>();

    @Mixin
    private final ProjectOptions project = new ProjectOptions();

    @Mixin
    private final LogOptions options = new LogOptions();

    StackLogs(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        ReadLogsRequest.Builder request = options.request();
        StackPart.ofStackOrServices(session, project, words).services()
                .forEach(service -> request.addServiceIds(service.getId()));
        new LogOutput(session, options, request.build()).print();
    }
}
