package io.osmia.shell.internal.team;

import io.grpc.Status;
import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.osmia.ListTeamsRequest;
import io.osmia.wire.osmia.TeamStatus;
import java.util.List;

/** {@code osmia team}. */
public final class TeamCommands {

    public static final Entry GROUP = Entry.group("team",
            "Manage teams, which let people and programs deploy their own stacks.", List.of(
                    Entry.described("create", "Create a team.", session -> new TeamSet(session, true))
                            .calling("Teams/SetTeam"),
                    Entry.described("update", "Change a team. Each flag replaces the whole list, and '' clears it.",
                            session -> new TeamSet(session, false)).calling("Teams/SetTeam"),
                    Entry.command("ls", TeamLs::new).calling("Teams/ListTeams"),
                    Entry.command("inspect", TeamInspect::new).calling("Teams/ListTeams"),
                    Entry.command("rm", TeamRm::new).calling("Teams/RemoveTeam")));

    private TeamCommands() {}

    static TeamStatus named(NodeConnection session, String name) {
        return session.teams().listTeams(ListTeamsRequest.newBuilder().addNames(name).build()).getTeamsList().stream()
                .findFirst()
                .orElseThrow(
                        () -> Status.NOT_FOUND.withDescription("team " + name + " not found").asRuntimeException());
    }
}
