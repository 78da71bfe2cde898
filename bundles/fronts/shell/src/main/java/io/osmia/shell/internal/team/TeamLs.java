package io.osmia.shell.internal.team;

import io.osmia.client.text.Amount;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.ListTeamsRequest;
import io.osmia.wire.osmia.TeamResources;
import io.osmia.wire.osmia.TeamStatus;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "ls", description = "List teams, with their resource usage and their quota.")
final class TeamLs extends SessionCommand {

    @Option(names = {"-q", "--quiet"}, description = "Only names.")
    private boolean quiet;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    TeamLs(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        List<TeamStatus> teams = session.teams().listTeams(ListTeamsRequest.getDefaultInstance()).getTeamsList();
        if (quiet) {
            teams.forEach(status -> session.out().println(VisibleText.line(status.getTeam().getName())));
        } else if (!output.printedJson(session.out(), teams)) {
            TextTable table = new TextTable("Name", "Stacks", "CPU", "Memory", "Tasks");
            teams.forEach(status -> table.row(status.getTeam().getName(),
                    String.join(",", status.getTeam().getStacksList()), cpu(status), memory(status), tasks(status)));
            table.print(session.out());
        }
    }

    static String cpu(TeamStatus status) {
        return use(status, TeamResources::getNanoCpus, Amount::cores);
    }

    static String memory(TeamStatus status) {
        return use(status, TeamResources::getMemoryBytes, Amount::size);
    }

    static String tasks(TeamStatus status) {
        return use(status, TeamResources::getTasks, Long::toString);
    }

    private static String use(TeamStatus status, ToLongFunction<TeamResources> part, LongFunction<String> text) {
        long quota = part.applyAsLong(status.getTeam().getQuota());
        return text.apply(part.applyAsLong(status.getUsed())) + (quota == 0 ? "" : " of " + text.apply(quota));
    }
}
