package io.osmia.shell.internal.command;

import io.osmia.settings.ProbeTexts;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.ImageText;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.swarmkit.Task;
import java.util.List;

/** The tables of tasks. */
public final class TaskTable {

    private final NodeConnection session;
    private final Slots slots;
    private final TaskReader reader;

    /** @param reader has read the tasks that are printed */
    public TaskTable(NodeConnection session, TaskReader reader) {
        this.reader = reader;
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

    /** Adds each of the optional columns if a task has a value for it. Role is the part in a staged update. */
    private void print(List<Task> tasks, List<String> header, Cells cells) {
        TextTable table = new TextTable(header.toArray(String[]::new));
        for (Task task : tasks) {
            table.row(cells.of(task).toArray(String[]::new));
        }
        boolean atTerminal = AtTerminal.is(session.out()); // scripts take the last word of a row for the node
        TaskRoles roles = TaskRoles.ask(session, tasks.stream().map(Task::getServiceAnnotations));
        table = atTerminal
                ? withOptional(table, "Condition", tasks.stream().map(task -> reader.condition(task).word()).toList())
                : withOptional(table, "Ready", tasks.stream().map(this::ready).toList());
        table = withOptional(table, "Roles", tasks.stream().map(this::probedRoles).toList());
        if (atTerminal) {
            table = withOptional(table, "Restarts", tasks.stream().map(TaskTexts::restarts).toList());
        }
        table = withOptional(table, "Error", tasks.stream().map(TaskTexts::why).toList());
        withOptional(table, "Role", tasks.stream().map(roles::text).toList()).print(session.out());
    }

    private String ready(Task task) {
        return ProbeTexts.ready(task, reader.condition(task));
    }

    private String probedRoles(Task task) {
        return String.join(",", ProbeTexts.roles(task, reader.condition(task)));
    }

    public static TextTable withOptional(TextTable table, String title, List<String> cells) {
        return cells.stream().allMatch(String::isEmpty) ? table : table.with(title, cells);
    }

    private String name(Task task, NodeNames nodes) {
        Task shown = session.showsNames() ? task : task.toBuilder().clearServiceAnnotations().build();
        return slots.name(shown, nodes.get(task.getNodeId()));
    }
}
