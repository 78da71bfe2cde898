package io.osmia.shell.internal.problem;

import io.osmia.model.GoDuration;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.osmia.AcknowledgeProblemRequest;
import io.osmia.wire.osmia.Concern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "ack", description = "Acknowledge problems: they send no alert, and 'status --check' ignores them.")
final class ProblemAck extends SessionCommand {

    @Parameters(paramLabel = "PROBLEM", description = "Key of a problem; or a name or code, to select all current problems that have it.")
    private String name = "";

    @Option(names = "--for", paramLabel = "DURATION", description = "Only for this time, such as 8h. Default: until the problem ends.")
    private @Nullable String duration;

    @Option(names = "--undo", description = "Remove the acknowledgement.")
    private boolean undo;

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    ProblemAck(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        AcknowledgeProblemRequest.Builder request = AcknowledgeProblemRequest.newBuilder().setName(name).setUndo(undo);
        if (duration instanceof String given) {
            if (undo) {
                throw Failure.usage("--undo takes effect at once; leave out --for");
            }
            request.setDuration(Failure.parsing(() -> GoDuration.parse(given)));
        }
        for (Concern problem : session.alerts().acknowledgeProblem(request.build()).getProblemsList()) {
            output.print(session, problem.getKey(), problem.getKey(),
                    problem.getCode() + " of " + problem.getName()
                            + (undo ? " needs attention again" : " is acknowledged"));
        }
    }
}
