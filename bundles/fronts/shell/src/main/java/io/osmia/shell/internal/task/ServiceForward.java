package io.osmia.shell.internal.task;

import io.osmia.client.OsmiaClient;
import io.osmia.model.TaskFacts;
import io.osmia.settings.ProbeLabels;
import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.LoopbackPort;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.TaskLookup;
import io.osmia.text.HostPort;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.osmia.ExecStart;
import io.osmia.wire.osmia.ListTaskConditionsRequest;
import io.osmia.wire.osmia.ListTaskConditionsResponse;
import io.osmia.wire.osmia.TasksGrpc;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "forward", description = "Forward a local TCP port to a task, until Ctrl-C.", footer = {
    "",
    "As in: osmia service forward primary.db 15432:5432"})
public final class ServiceForward extends SessionCommand {

    public static final Entry ENTRY = Entry.command("forward", ServiceForward::new);

    @Parameters(index = "0", paramLabel = "SERVICE", description = "A service, SERVICE.SLOT, ROLE.SERVICE, or the id of a task. Each connection resolves it again.")
    private String target = "";

    @Parameters(index = "1", paramLabel = "[LOCAL:]PORT", description = "The port of the task, and the one on this machine if it differs; 0 picks a free one.")
    private String ports = "";

    private ServiceForward(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws IOException {
        List<Integer> numbers =
                ports.matches("(\\d{1,5}:)?[1-9]\\d{0,4}") ? Stream.of(ports.split(":")).map(Integer::valueOf).toList()
                        : List.of();
        if (numbers.isEmpty() || Collections.max(numbers) > HostPort.GREATEST_PORT) {
            throw Failure
                    .usage("'" + ports + "' is not a TCP port; write it as 5432, or with a local port as 15432:5432");
        }
        var _ = task(); // a wrong name fails the command, and not only its connections
        try (LoopbackPort port = listen(numbers.getFirst(), numbers.getLast())) {
            session.out().println(port.address() + " forwards to port " + numbers.getLast() + " of " + target);
            port.serve(session, client -> {
                ExecStart start = ExecStart.newBuilder().setTaskId(task().getId()).setPort(numbers.getLast())
                        .setStdin(true).setHalfClose(true).build();
                ForwardedConnection.carry(session.taskExecs(), start, client);
            });
        }
    }

    private static LoopbackPort listen(int local, int remote) {
        try {
            return new LoopbackPort(local);
        } catch (IOException e) {
            throw Failure.refused("port " + local + " of this machine cannot be opened (" + e.getMessage() + "); 0:"
                    + remote + " picks a free one");
        }
    }

    private Task task() {
        Optional<Service> whole = service(target);
        if (whole.isPresent()) {
            return best(whole.get(), ListTaskConditionsResponse.Entry::getAllowsExec, "runs");
        }
        String[] parts = target.split("\\.", 2);
        Optional<Service> withRole = service(parts[parts.length - 1])
                .filter(service -> ProbeLabels.roles(service.getSpec().getTask()).containsKey(parts[0])
                        || service(parts[0]).isEmpty());
        return withRole.map(
                service -> best(service, task -> task.getRolesList().contains(parts[0]), "has the role " + parts[0]))
                .orElseGet(() -> TaskLookup.get(session, target));
    }

    private Optional<Service> service(String name) {
        return name.isEmpty() ? Optional.empty() : session.client().services().named(name);
    }

    /** A ready task if there is one, and the lowest slot, so that the connections of one client meet the same task. */
    private Task best(Service service, Predicate<ListTaskConditionsResponse.Entry> fits, String demand) {
        ListTaskConditionsRequest.Builder request = ListTaskConditionsRequest.newBuilder();
        request.getFiltersBuilder().addServiceIds(service.getId());
        String name = service.getSpec().getAnnotations().getName();
        return TasksGrpc.newBlockingStub(session.client().channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .listTaskConditions(request.build()).getTasksList().stream().filter(fits)
                .min(Comparator
                        .comparing((ListTaskConditionsResponse.Entry task) -> !task.getCondition()
                                .equals(TaskCondition.READY.name()))
                        .thenComparing(ListTaskConditionsResponse.Entry::getTask, TaskFacts.BY_SLOT))
                .orElseThrow(() -> Failure
                        .refused("no task of " + name + " " + demand + "; see 'osmia service ps " + name + "'"))
                .getTask();
    }
}
