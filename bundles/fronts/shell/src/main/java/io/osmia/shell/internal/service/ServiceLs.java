package io.osmia.shell.internal.service;

import io.osmia.client.text.PortText;
import io.osmia.shell.internal.command.ListCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OptionalQueries;
import io.osmia.shell.internal.command.TaskRoles;
import io.osmia.shell.internal.command.TaskTable;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.ImageText;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.osmia.JobRuns;
import io.osmia.wire.osmia.ServiceHealth;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.Service;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

@Command(name = "ls", description = "List services.")
public class ServiceLs extends ListCommand<Service> {

    protected ServiceLs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Service> ask() {
        return session.control().listServices(ListServicesRequest.getDefaultInstance()).getServicesList().stream()
                .sorted(Comparator.comparing((Service service) -> service.getSpec().getAnnotations().getName())
                        .thenComparing(Service::getId))
                .toList();
    }

    @Override
    protected List<Runnable> readsOfPrint() {
        return List.of(session.client().nodes()::list,
                session.client().tasks()::list,
                () -> OptionalQueries.problems(session, true));
    }

    @Override
    protected void print(List<Service> services) {
        RunningCounts running = services.isEmpty()
                ? new RunningCounts(Map.of(), Map.of(), new TaskRoles(Map.of()))
                : RunningCounts.ask(session, services, session.client().tasks().list());
        TextTable table = new TextTable("ID", "Name", "Image", "Replicas");
        for (Service service : services) {
            table.row(
                    service.getId(),
                    service.getSpec().getAnnotations().getName(),
                    image(service),
                    running.replicas(service));
        }
        table = TaskTable.withOptional(table, "Update", services.stream().map(running.roles()::text).toList());
        UnaryOperator<TextTable> withHealth = health(services);
        withPorts(withNextRuns(table, services), services, withHealth).print(session.out());
    }

    /** Adds the manager's word for each service, and the images that an update has not replaced yet. */
    private UnaryOperator<TextTable> health(List<Service> services) {
        Map<String, ServiceHealth> byId = OptionalQueries.problems(session, true).stream()
                .flatMap(list -> list.getServicesList().stream())
                .collect(Collectors.toMap(ServiceHealth::getId, health -> health));
        List<ServiceHealth> rows = services.stream()
                .map(service -> byId.getOrDefault(service.getId(), ServiceHealth.getDefaultInstance())).toList();
        return table -> TaskTable.withOptional(
                TaskTable.withOptional(table, "State", rows.stream().map(ServiceHealth::getState).toList()),
                "Still Running", rows.stream().map(ServiceLs::formerImages).toList());
    }

    private static String formerImages(ServiceHealth health) {
        return health.getFormerImagesMap().entrySet().stream()
                .map(image -> ImageText.shown(image.getKey()) + " (" + image.getValue() + ")")
                .sorted().collect(Collectors.joining(", "));
    }

    private TextTable withNextRuns(TextTable table, List<Service> services) {
        Map<String, JobRuns> jobs = ServiceRuns.ask(session, services);
        return jobs.isEmpty()
                ? table
                : table.with("Next Run", services.stream().map(service -> nextRun(jobs.get(service.getId()))).toList());
    }

    private String nextRun(@Nullable JobRuns job) {
        if (job == null) {
            return "";
        }
        return job.hasNextDue() ? Age.until(job.getNextDue(), session.now()) : "suspended";
    }

    /** Adds the column Ports; it is shortened if the table would not fit the terminal. */
    private TextTable withPorts(TextTable table, List<Service> services, UnaryOperator<TextTable> lastColumns) {
        if (services.stream().allMatch(service -> ports(service).isEmpty())) {
            return lastColumns.apply(table);
        }
        TextTable whole = lastColumns.apply(table.with("Ports", services.stream().map(ServiceLs::allPorts).toList()));
        return whole.withShortIds().width() <= AtTerminal.columns(session.out()) ? whole
                : lastColumns.apply(table.with("Ports", services.stream().map(ServiceLs::firstPort).toList()));
    }

    /** Only ingress ports: the addresses of host-mode ports depend on the tasks. */
    private static List<String> ports(Service service) {
        return PortText.shown(PortText.of(service)).stream()
                .filter(range -> range.getValue().getPublishMode() == PublishMode.INGRESS)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static String allPorts(Service service) {
        return String.join(", ", ports(service));
    }

    /** The first port, and the number of further ports. */
    private static String firstPort(Service service) {
        List<String> ports = ports(service);
        return ports.size() < 2 ? allPorts(service) : ports.getFirst() + ", +" + (ports.size() - 1);
    }

    private static String image(Service service) {
        return service.getSpec().getTask().hasGeneric()
                ? service.getSpec().getTask().getGeneric().getKind()
                : ImageText.shown(service.getSpec().getTask().getContainer().getImage());
    }
}
