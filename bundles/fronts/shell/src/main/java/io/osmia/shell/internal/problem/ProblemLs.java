package io.osmia.shell.internal.problem;

import io.osmia.model.GoDuration;
import io.osmia.shell.internal.command.ListCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.Age;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.ListProblemsRequest;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "ls", description = "List the problems, including acknowledged ones.")
final class ProblemLs extends ListCommand<Concern> {

    @Option(names = "--ended", description = "List the last 100 resolved problems, newest first.")
    private boolean ended;

    ProblemLs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Concern> ask() {
        return session.problems().listProblems(ListProblemsRequest.newBuilder().setEnded(ended).build())
                .getProblemsList();
    }

    @Override
    protected String id(Concern problem) {
        return problem.getKey();
    }

    @Override
    protected void print(List<Concern> problems) {
        TextTable table = new TextTable("Key", "Severity", "Code", "Name", "Since");
        for (Concern problem : problems) {
            table.row(problem.getKey(), problem.getSeverity().name().toLowerCase(Locale.ROOT), problem.getCode(),
                    problem.getName(),
                    problem.hasSince() ? Age.of(problem.getSince(), session.now()) : "");
        }
        if (ended) {
            table = table.with("Lasted", problems.stream().map(problem -> GoDuration.format(Times.of(
                    Duration.ofSeconds(problem.getEnded().getSeconds() - problem.getSince().getSeconds())))).toList());
        } else if (problems.stream().anyMatch(Concern::hasAcknowledgement)) {
            table = table.with("Acknowledged", problems.stream().map(Concern::getAcknowledgement)
                    .map(note -> note.getBy()
                            + (note.hasUntil() ? ", ends " + Age.until(note.getUntil(), session.now()) : ""))
                    .toList());
        }
        table.with("Cause", problems.stream().map(Concern::getReason).toList()).print(session.out());
    }
}
