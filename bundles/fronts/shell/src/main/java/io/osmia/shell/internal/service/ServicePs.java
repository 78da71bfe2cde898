package io.osmia.shell.internal.service;

import io.osmia.model.Restarts;
import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Slots;
import io.osmia.shell.internal.command.TaskListCommand;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.Words;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "ps", description = "List the tasks of services.")
final class ServicePs extends TaskListCommand {

    @Parameters(paramLabel = "SERVICE", arity = "1..*", description = "Names, IDs or ID prefixes.")
    private List<String> services = new ArrayList<>();

    private int ended;

    ServicePs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Task> ask() {
        Set<String> ids = new LinkedHashSet<>();
        for (String service : services) {
            ids.add(session.client().services().get(service).getId());
        }
        List<Task> found = new ArrayList<>();
        for (String id : ids) {
            found.addAll(reader.ofService(id));
        }
        List<Task> shown = found.stream().filter(this::isShown).toList();
        ended = found.size() - shown.size();
        return shown;
    }

    @Override
    protected void print(List<Task> tasks) {
        super.print(tasks);
        if (!AtTerminal.is(session.out())) {
            noteRestarts(tasks);
        }
        if (tasks.isEmpty() && ended > 0) {
            session.err().println(
                    "osmia: " + (services.size() == 1 ? "its" : "their") + " tasks have ended; --all shows them");
        }
        Optional<Task> waiting = tasks.stream()
                .filter(task -> task.getStatus().getState() == TaskState.PENDING && task.getNodeId().isEmpty()
                        && !task.getStatus().getErr().isEmpty())
                .findFirst();
        if (waiting.isPresent() && AtTerminal.is(session.out())) {
            Words.print(session.err(), "", "The command 'task why " + new Slots(session).name(waiting.get(), "")
                    + "' shows the reason for each node.");
        }
    }

    /** Only the table for a terminal has their column. */
    private void noteRestarts(List<Task> tasks) {
        Slots slots = new Slots(session);
        String counts = tasks.stream().filter(task -> TaskFacts.isWanted(task) && Restarts.of(task) > 0)
                .map(task -> Restarts.of(task) + " of " + slots.name(task, task.getNodeId()))
                .collect(Collectors.joining(", "));
        if (!counts.isEmpty()) {
            session.out().flush();
            session.err().println("osmia: restarts: " + counts);
        }
    }
}
