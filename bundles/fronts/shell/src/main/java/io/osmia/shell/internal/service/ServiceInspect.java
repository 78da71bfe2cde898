package io.osmia.shell.internal.service;

import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.InspectCommand;
import io.osmia.shell.internal.command.NetworkTexts;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.TaskReader;
import io.osmia.shell.internal.command.TaskTable;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "inspect", description = "Show details of a service.")
final class ServiceInspect extends InspectCommand<Service> {

    @Parameters(paramLabel = "SERVICE", description = "Name, ID or ID prefix.")
    private String service = "";

    @Option(names = {"-a", "--all"}, description = "Include stopped and replaced tasks.")
    private boolean all;

    ServiceInspect(NodeConnection session) {
        super(session);
    }

    @Override
    protected Service find() {
        return session.client().services().get(service);
    }

    @Override
    protected List<Runnable> readsOfPrint() {
        return List.of(session.client().nodes()::list, () -> NetworkTexts.names(session));
    }

    @Override
    protected void print(Service found) {
        TaskReader reader = new TaskReader(session);
        List<Task> tasks = reader.ofService(found.getId());
        String replicas = RunningCounts.ask(session, List.of(found), tasks).replicas(found);
        ServiceSummary.of(found, replicas, NetworkTexts.names(session), session.now()).print(session.out());
        session.out().println();
        new TaskTable(session, reader)
                .printDetailed(tasks.stream().filter(task -> all || TaskFacts.isWanted(task)).toList());
    }
}
