package io.osmia.shell.internal.stack;

import io.osmia.model.ExecutorNeed;
import io.osmia.model.TaskFacts;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.task.TaskProgram;
import io.osmia.wire.osmia.ExecStart;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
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

    @Option(names = "--index", paramLabel = "N", description = "The replica. Default: the first that runs.")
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
        Task task = part.tasks().stream()
                .filter(any -> TaskFacts.isRunning(any) && (index == 0 || any.getSlot() == index))
                .min(TaskFacts.BY_SLOT)
                .orElseThrow(() -> Failure.refused("service " + name + " has no running task"
                        + (index == 0 ? "" : " in slot " + index)
                        + "; see 'osmia stack ps', or use 'osmia stack run'"));
        start.setTty(start.getTty() && !ExecutorNeed.of(task.getSpec()).hostProcess());
        exitWith(new TaskProgram(session, start.setTaskId(task.getId())).run());
    }
}
