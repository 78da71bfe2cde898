package io.osmia.shell.internal.team;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.osmia.TeamStatus;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "inspect", description = "Show what a team owns and may use.")
final class TeamInspect extends SessionCommand {

    @Parameters(paramLabel = "TEAM", description = "Name of the team.")
    private String name = "";

    @Mixin
    private final OutputOptions.WithShortFlag output = new OutputOptions.WithShortFlag();

    TeamInspect(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        TeamStatus status = TeamCommands.named(session, name);
        if (output.printedJson(session.out(), List.of(status))) {
            return;
        }
        Team team = status.getTeam();
        TextTable table = new TextTable("Setting", "Value");
        table.row("stacks", String.join(", ", team.getStacksList()));
        table.row("deployed", String.join(", ", status.getStacksList()));
        table.row("hosts", String.join(", ", team.getHostsList()));
        table.row("folders", String.join(", ", team.getFoldersList()));
        table.row("ports",
                team.getPortsList().stream().map(
                        ports -> ports.getFirst() + (ports.getFirst() == ports.getLast() ? "" : "-" + ports.getLast()))
                        .collect(Collectors.joining(", ")));
        table.row("networks", String.join(", ", team.getNetworksList()));
        table.row("secrets", String.join(", ", team.getSecretsList()));
        table.row("configs", String.join(", ", team.getConfigsList()));
        table.row("cpu", TeamLs.cpu(status));
        table.row("memory", TeamLs.memory(status));
        table.row("tasks", TeamLs.tasks(status));
        table.row("priority", "at most " + team.getMaxPriority());
        table.print(session.out());
    }
}
