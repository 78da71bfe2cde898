package io.osmia.shell.internal.task;

import io.osmia.model.TaskFacts;
import io.osmia.settings.ProbeTexts;
import io.osmia.shell.internal.command.InspectCommand;
import io.osmia.shell.internal.command.NetworkTexts;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.command.Slots;
import io.osmia.shell.internal.command.TaskLookup;
import io.osmia.shell.internal.command.TaskReader;
import io.osmia.shell.internal.command.TaskTable;
import io.osmia.shell.internal.command.TaskTexts;
import io.osmia.shell.internal.text.Summary;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "inspect", description = "Show details of a task, and the other tasks of its slot.")
final class TaskInspect extends InspectCommand<Task> {

    @Parameters(paramLabel = "TASK", description = "ID, ID prefix, SERVICE.SLOT, or a service with one task.")
    private String task = "";

    @Option(names = {"-a", "--all"}, description = "Include the stopped and replaced tasks of the slot.")
    private boolean all;

    private final TaskReader reader;

    TaskInspect(NodeConnection session) {
        super(session);
        reader = new TaskReader(session);
    }

    @Override
    protected Task find() {
        return TaskLookup.get(session, task);
    }

    @Override
    protected void print(Task found) {
        List<Task> slot = sameSlot(found);
        summary(found, NodeNames.ask(session)).print(session.out());
        session.out().println();
        new TaskTable(session, reader).printDetailed(slot);
    }

    private Summary summary(Task found, NodeNames nodes) {
        Summary summary = new Summary();
        summary.line("ID", found.getId());
        if (new Slots(session).has(found)) {
            summary.line("Slot", Long.toUnsignedString(found.getSlot()));
        }
        summary.optional(
                "Service",
                session.showsNames() ? found.getServiceAnnotations().getName() : found.getServiceId());
        summary.section("Status", () -> status(summary, found));
        summary.optional("Node", nodes.get(found.getNodeId()));
        summary.section("Networks", () -> found.getNetworksList().forEach(attachment -> summary.line(
                attachment.getNetwork().getSpec().getAnnotations().getName(), NetworkTexts.addresses(attachment))));
        summary.section("Spec", () -> {
            summary.optional("Image", found.getSpec().getContainer().getImage());
            summary.optional("Command", words(found.getSpec().getContainer().getCommandList()));
            summary.optional("Args", words(found.getSpec().getContainer().getArgsList()));
            summary.optional("Env", words(found.getSpec().getContainer().getEnvList()));
        });
        return summary;
    }

    private static String words(List<String> words) {
        return String.join(" ", words);
    }

    private void status(Summary summary, Task task) {
        summary.line("Desired State", task.getDesiredState().name());
        summary.line("Last State", task.getStatus().getState().name());
        if (task.getStatus().hasTimestamp()) {
            summary.line("Timestamp", Times.of(task.getStatus().getTimestamp()).toString());
        }
        summary.optional("Message", task.getStatus().getMessage());
        TaskCondition condition = reader.condition(task);
        summary.line("Condition", condition.word() + TaskTexts.stoppedBy(task));
        summary.optional("Ready", ProbeTexts.ready(task, condition));
        summary.optional("Roles", String.join(",", ProbeTexts.roles(task, condition)));
        summary.optional("Restarts", TaskTexts.restarts(task));
        summary.optional("Error", TaskTexts.why(task));
        if (task.getStatus().hasContainer()) {
            summary.optional("ContainerID", task.getStatus().getContainer().getContainerId());
            summary.line("Pid", Integer.toString(task.getStatus().getContainer().getPid()));
            if (task.getStatus().getState().getNumber() > TaskState.RUNNING_VALUE) {
                summary.line(
                        "ExitCode", Integer.toString(task.getStatus().getContainer().getExitCode()));
            }
        }
        for (PortConfig port : task.getStatus().getPortStatus().getPortsList()) {
            summary.line(
                    "Port",
                    "0.0.0.0:" + port.getPublishedPort() + "->" + port.getTargetPort() + "/"
                            + port.getProtocol().name().toLowerCase(Locale.ROOT));
        }
    }

    private List<Task> sameSlot(Task found) {
        return reader.inSlotOf(found).stream()
                .filter(other -> all || TaskFacts.isWanted(other) || other.getId().equals(found.getId()))
                .toList();
    }
}
