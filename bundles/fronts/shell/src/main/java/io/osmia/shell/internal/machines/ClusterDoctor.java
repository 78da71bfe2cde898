package io.osmia.shell.internal.machines;

import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.process.ExitCode;
import io.osmia.text.Terminal;
import io.osmia.text.VisibleText;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

@Command(name = "doctor", description = "Check whether the cluster is ready for production, and print a command for each finding.", footer = {
    "",
    "Exits with 1 when something is missing. It changes nothing, and adds nothing to 'osmia status'."})
final class ClusterDoctor extends SessionCommand {

    private static final String MARGIN = " ".repeat(12);

    ClusterDoctor(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        new ProductionChecks(session).bySubject().forEach((subject, check) -> {
            String head = subject + MARGIN.substring(subject.length());
            List<ProductionChecks.Gap> gaps = gaps(check);
            if (gaps.isEmpty()) {
                session.out().println(head + "ok");
            }
            for (ProductionChecks.Gap gap : gaps) {
                String text = Terminal.fold(VisibleText.line(gap.text()),
                        AtTerminal.columns(session.out()) - MARGIN.length());
                session.out().println(head + text.replace("\n", "\n" + MARGIN));
                session.out().println(MARGIN + "-> " + VisibleText.line(gap.command()));
                exitWith(ExitCode.REFUSED);
            }
        });
    }

    /** A manager without some bundle or plugin refuses one check, and answers the others. */
    private static List<ProductionChecks.Gap> gaps(Supplier<Stream<ProductionChecks.Gap>> check) {
        try {
            return check.get().toList();
        } catch (StatusRuntimeException e) {
            return List.of(new ProductionChecks.Gap("not checked: " + Failure.of(e).getMessage(), "osmia status"));
        }
    }
}
