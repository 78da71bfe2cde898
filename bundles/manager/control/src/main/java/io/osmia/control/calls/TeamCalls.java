package io.osmia.control.calls;

import com.google.protobuf.Message;
import io.osmia.control.Refusal;
import io.osmia.control.admission.TeamQuotas;
import io.osmia.control.internal.rules.TeamRules;
import io.osmia.model.Ownership;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.teams.TeamScope;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.ListTeamsRequest;
import io.osmia.wire.osmia.ListTeamsResponse;
import io.osmia.wire.osmia.RemoveTeamRequest;
import io.osmia.wire.osmia.RemoveTeamResponse;
import io.osmia.wire.osmia.SetTeamRequest;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.osmia.TeamStatus;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Extension;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Version;
import java.util.List;
import java.util.stream.Stream;

/** Calls about teams. */
public final class TeamCalls {

    private final StoreAccess store;

    public TeamCalls(StoreAccess store) {
        this.store = store;
    }

    public ListTeamsResponse list(ListTeamsRequest request) {
        View view = store.store().view();
        TeamScope scope = TeamScope.of(view, Caller.currentRole());
        return ListTeamsResponse.newBuilder().addAllTeams((scope.limited() ? scope.teams() : Teams.all(view)).stream()
                .filter(team -> request.getNamesCount() == 0 || request.getNamesList().contains(team.getName()))
                .map(team -> status(view, team)).toList()).build();
    }

    public TeamStatus set(SetTeamRequest request) {
        Refusal.raise(TeamRules.check(request.getTeam()));
        return store.write(tx -> {
            Team team = new Adoption(tx, request.getTeam())
                    .complete(Teams.named(tx, request.getTeam().getName()).orElse(Team.getDefaultInstance()));
            Teams.all(tx).stream().filter(other -> !other.getName().equals(team.getName()))
                    .forEach(other -> Refusal.raise(TeamRules.overlap(team, other)));
            if (request.getVersion() == 0) {
                create(tx, team);
            } else {
                Resource stored = resource(tx, team.getName());
                StoreAccess.sameVersion(Table.RESOURCES, stored,
                        Version.newBuilder().setIndex(request.getVersion()).build());
                tx.update(Table.RESOURCES,
                        Teams.resource(team).setId(stored.getId()).setMeta(stored.getMeta()).build());
            }
            return status(tx, team).toBuilder().addAllUnshared(new Adoption(tx, team).unshared()).build();
        });
    }

    private void create(Tx tx, Team team) {
        if (tx.find(Table.EXTENSIONS, By.name(Teams.KIND)).isEmpty()) {
            tx.create(Table.EXTENSIONS, Extension.newBuilder().setId(store.ids().next())
                    .setAnnotations(Annotations.newBuilder().setName(Teams.KIND)).setDescription("teams").build());
        }
        StoreAccess.create(tx, Table.RESOURCES, Teams.resource(team).setId(store.ids().next()).build(),
                Refusal.exists("team " + team.getName() + " already exists"));
    }

    public RemoveTeamResponse remove(RemoveTeamRequest request) {
        String name = request.getName();
        return store.write(tx -> {
            List<String> stacks =
                    stacks(tx, Teams.named(tx, name).orElseThrow(() -> Refusal.notFound("team", name).exception()));
            if (!stacks.isEmpty()) {
                throw Refusal.precondition(
                        "team " + name + " still owns the stacks " + String.join(", ", stacks) + "; remove them first")
                        .exception();
            }
            tx.delete(Table.RESOURCES, resource(tx, name).getId());
            return RemoveTeamResponse.getDefaultInstance();
        });
    }

    private static TeamStatus status(View view, Team team) {
        return TeamStatus.newBuilder()
                .setTeam(team)
                .setVersion(resource(view, team.getName()).getMeta().getVersion().getIndex())
                .addAllStacks(stacks(view, team))
                .setUsed(TeamQuotas.used(view, team))
                .build();
    }

    private static Resource resource(View view, String team) {
        return view.find(Table.RESOURCES, Teams.byName(team)).stream().findFirst()
                .orElseThrow(() -> Refusal.notFound("team", team).exception());
    }

    private static List<String> stacks(View view, Team team) {
        return Stream.of(Table.SERVICES, Table.NETWORKS, Table.SECRETS, Table.CONFIGS, Table.VOLUMES)
                .<Message>flatMap(table -> view.find(table, Teams.objectsOf(team)).stream())
                .map(object -> Ownership.stack(Ownership.annotations(object))).distinct().sorted().toList();
    }
}
