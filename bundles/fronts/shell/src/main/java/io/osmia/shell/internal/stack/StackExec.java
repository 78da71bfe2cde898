package io.osmia.shell.internal.stack;

import io.osmia.model.ExecutorNeed;
import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.TaskReader;
import io.osmia.shell.internal.task.TaskProgram;
import io.osmia.wire.osmia.ExecStart;
import io.osmia.wire.swarmkit.Task;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "exec", description = "Run a program in a running task of a service.", footer = {"",
    "Flags come before the service. The exit code is that of the program.",
    "  osmia stack exec db psql"})
final class StackExec extends SessionCommand {

    @Mixin
    private final ProgramOptions program = new ProgramOptions();

    @Mixin
    private final ProjectOptions.WithShortFile project = new ProjectOptions.WithShortFile();

    @Option(names = "--index", paramLabel = "N", description = "Number of the replica. Default: the first running one.")
    private long index;

    StackExec(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws Exception {
        if (program.command.isEmpty()) {
            throw Failure.usage("name a program, as in: osmia stack exec " + program.key + " sh");
        }
        ExecStart.Builder start = program.start(session);
        StackPart part = new StackPart(session, project.stackToChange(session), List.of(program.key));
        String name = StackPart.name(part.services().getFirst());
        Task task = choose(part)
                .orElseThrow(() -> Failure.refused("service " + name + " has no running task"
                        + (index == 0 ? "" : " in slot " + index)
                        + "; see 'osmia stack ps', or use 'osmia stack run'"));
        start.setTty(start.getTty() && !ExecutorNeed.of(task.getSpec()).hostProcess());
        exitWith(new TaskProgram(session, start.setTaskId(task.getId())).run());
    }

    /** Prefers a healthy task. As for {@code task exec}, a stopping task is only chosen if no other should run. */
    private Optional<Task> choose(StackPart part) {
        TaskReader reader = new TaskReader(session);
        List<Task> tasks = part.tasks(reader).stream().filter(task -> index == 0 || task.getSlot() == index).toList();
        List<Task> wanted = tasks.stream().filter(TaskFacts::isWanted).toList();
        return (wanted.isEmpty() ? tasks : wanted).stream()
                .filter(task -> reader.condition(task).allowsExec())
                .min(Comparator.comparing((Task task) -> !reader.condition(task).isWorking())
                        .thenComparing(TaskFacts.BY_SLOT));
    }
}
