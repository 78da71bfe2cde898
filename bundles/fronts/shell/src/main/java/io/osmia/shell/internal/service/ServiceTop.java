package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.UsageTable;
import io.osmia.wire.osmia.ListUsageRequest;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "top", description = "Show the CPU and memory that the tasks of services use. 100 %% is one core.")
final class ServiceTop extends SessionCommand {

    @Parameters(paramLabel = "SERVICE", arity = "0..*", description = "Names, IDs or ID prefixes. Default: all.")
    private List<String> services = new ArrayList<>();

    @Mixin
    private final OutputOptions output = new OutputOptions();

    ServiceTop(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        List<Service> chosen = services.isEmpty()
                ? session.client().services().list()
                : services.stream().map(session.client().services()::get).toList();
        UsageTable.print(session,
                ListUsageRequest.newBuilder().addAllServiceIds(chosen.stream().map(Service::getId).toList()).build(),
                output);
    }
}
