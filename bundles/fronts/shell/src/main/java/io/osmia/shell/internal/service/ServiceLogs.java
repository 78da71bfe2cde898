package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.task.LogOptions;
import io.osmia.shell.internal.task.LogOutput;
import io.osmia.wire.osmia.ReadLogsRequest;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "logs", description = "Show the logs of services.")
final class ServiceLogs extends SessionCommand {

    @Parameters(paramLabel = "SERVICE", arity = "1..*", description = "Names, IDs or ID prefixes.")
    private List<String> services = new ArrayList<>();

    @Option(names = "--removed", description = "Show the last lines of the tasks that were removed by scaling down instead.")
    private boolean removed;

    @Mixin
    private final LogOptions options = new LogOptions();

    ServiceLogs(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        ReadLogsRequest.Builder request = options.request();
        for (String given : services) {
            request.addServiceIds(session.client().services().get(given).getId());
        }
        LogOutput output = new LogOutput(session, options, request.build());
        if (removed) {
            output.printRemoved();
        } else {
            output.print();
        }
    }
}
