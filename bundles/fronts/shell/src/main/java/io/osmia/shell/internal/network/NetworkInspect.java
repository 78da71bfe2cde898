package io.osmia.shell.internal.network;

import io.osmia.shell.internal.command.NetworkTexts;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.TaskReader;
import io.osmia.shell.internal.command.TaskTable;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.Summary;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.swarmkit.IPAMConfig;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "inspect", description = "Show details of networks, and the addresses of the services and tasks in them.")
final class NetworkInspect extends SessionCommand {

    @Parameters(paramLabel = "NETWORK", arity = "1..*", description = "Names, IDs or ID prefixes.")
    private List<String> networks = new ArrayList<>();

    @Mixin
    private final OutputOptions.WithShortFlag output = new OutputOptions.WithShortFlag();

    NetworkInspect(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        List<Network> found = new ArrayList<>();
        for (String given : networks) {
            found.add(session.client().networks().get(given));
        }
        if (!output.printedNamed(session.out(), found)) {
            print(found);
        }
    }

    private void print(List<Network> found) {
        List<Service> services =
                session.control().listServices(ListServicesRequest.getDefaultInstance()).getServicesList();
        TaskReader reader = new TaskReader(session);
        List<Task> tasks = reader.all();
        for (Network network : found) {
            if (network != found.getFirst()) {
                session.out().println();
            }
            summary(network).print(session.out());
            printServices(network.getId(), services);
            printTasks(network.getId(), tasks, reader);
        }
    }

    private Summary summary(Network network) {
        Summary summary = new Summary();
        summary.line("ID", network.getId())
                .line("Name", network.getSpec().getAnnotations().getName())
                .pairs("Labels", network.getSpec().getAnnotations().getLabelsMap())
                .line("Created", Age.of(network.getMeta().getCreatedAt(), session.now()))
                .optional("Internal", network.getSpec().getInternal() ? "yes" : "")
                .optional("Attachable", network.getSpec().getAttachable() ? "yes" : "")
                .optional("Ingress", network.getSpec().getIngress() ? "yes" : "")
                .line("Driver", NetworkTexts.driver(network))
                .pairs("Options", network.getSpec().getDriverConfig().getOptionsMap());
        for (IPAMConfig config : NetworkTexts.ipam(network).getConfigsList()) {
            summary.optional("Subnet", config.getSubnet())
                    .optional("Range", config.getRange())
                    .optional("Gateway", config.getGateway());
        }
        return summary;
    }

    private void printServices(String networkId, List<Service> services) {
        List<Service> inside = services.stream()
                .filter(service -> NetworkTexts.isIn(networkId, service))
                .sorted(Comparator.comparing(service -> service.getSpec().getAnnotations().getName()))
                .toList();
        if (inside.isEmpty()) {
            return;
        }
        TextTable table = new TextTable("Service", "Virtual Address", "Aliases");
        for (Service service : inside) {
            table.row(
                    session.showsNames() ? service.getSpec().getAnnotations().getName() : service.getId(),
                    NetworkTexts.virtualAddress(networkId, service),
                    String.join(", ", NetworkTexts.aliases(networkId, service)));
        }
        session.out().println();
        table.print(session.out());
    }

    /** Tasks that have ended have given their addresses back. */
    private void printTasks(String networkId, List<Task> tasks, TaskReader reader) {
        List<Task> inside = tasks.stream()
                .filter(task -> NetworkTexts.isIn(networkId, task))
                .filter(task -> task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE)
                .toList();
        if (!inside.isEmpty()) {
            session.out().println();
            new TaskTable(session, reader).printAddresses(networkId, inside);
        }
    }
}
