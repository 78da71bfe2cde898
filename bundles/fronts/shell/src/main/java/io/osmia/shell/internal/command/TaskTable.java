package io.osmia.shell.internal.command;

import io.osmia.shell.internal.text.ImageText;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.stream.Stream;

/** The tables of tasks. */
public final class TaskTable {

    private final NodeConnection session;
    private final Slots slots;

    public TaskTable(NodeConnection session) {
        this.session = session;
        this.slots = new Slots(session);
    }

    private interface Cells {
        List<String> of(Task task);
    }

    /** Prints the table that follows the summary of an inspected object (rule 10.5). */
    public void printDetailed(List<Task> tasks) {
        NodeNames nodes = NodeNames.ask(session);
        print(tasks,
                List.of("Task ID", "Service", "Slot", "Image", "Desired State", "Last State", "Node"),
                task -> List.of(
                        task.getId(),
                        session.showsNames() ? task.getServiceAnnotations().getName() : task.getServiceId(),
                        slots.has(task) ? Long.toUnsignedString(task.getSlot()) : "",
                        ImageText.shown(task.getSpec().getContainer().getImage()),
                        task.getDesiredState().name(),
                        TaskTexts.lastState(task, session.now()),
                        nodes.get(task.getNodeId())));
    }

    /** Prints the table of the list commands (rule 10.4.1). */
    public void print(List<Task> tasks) {
        NodeNames nodes = NodeNames.ask(session);
        print(tasks,
                List.of("ID", "Service", "Desired State", "Last State", "Node"),
                task -> List.of(
                        task.getId(),
                        name(task, nodes),
                        task.getDesiredState().name(),
                        TaskTexts.lastState(task, session.now()),
                        nodes.get(task.getNodeId())));
    }

    /** Prints the tasks of a network with their addresses. */
    public void printAddresses(String networkId, List<Task> tasks) {
        NodeNames nodes = NodeNames.ask(session);
        print(tasks,
                List.of("Task", "Address", "Last State", "Node"),
                task -> List.of(
                        name(task, nodes),
                        NetworkTexts.address(networkId, task),
                        TaskTexts.lastState(task, session.now()),
                        nodes.get(task.getNodeId())));
    }

    /** Adds the column Error if any task has an error, and the column Role during a staged update. */
    private void print(List<Task> tasks, List<String> header, Cells cells) {
        boolean withErrors = tasks.stream().anyMatch(task -> !TaskTexts.why(task).isEmpty());
        TextTable table = new TextTable(row(header, "Error", withErrors));
        for (Task task : tasks) {
            table.row(row(cells.of(task), TaskTexts.why(task), withErrors));
        }
        TaskRoles roles = TaskRoles.ask(session, tasks.stream().map(Task::getServiceAnnotations));
        List<String> roleCells = tasks.stream().map(roles::text).toList();
        (roleCells.stream().allMatch(String::isEmpty) ? table : table.with("Role", roleCells)).print(session.out());
    }

    private static String[] row(List<String> cells, String error, boolean withErrors) {
        Stream<String> last = withErrors ? Stream.of(error) : Stream.empty();
        return Stream.concat(cells.stream(), last).toArray(String[]::new);
    }

    private String name(Task task, NodeNames nodes) {
        Task shown = session.showsNames() ? task : task.toBuilder().clearServiceAnnotations().build();
        return slots.name(shown, nodes.get(task.getNodeId()));
    }
}
