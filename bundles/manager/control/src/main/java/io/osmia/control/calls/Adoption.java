package io.osmia.control.calls;

import com.google.protobuf.Message;
import io.osmia.control.internal.rules.TeamRules;
import io.osmia.model.Ownership;
import io.osmia.model.SpecReferences;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.View;
import io.osmia.store.teams.TeamScope;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The secrets, configs and networks that the stacks of a team use and do not own, such as an external secret. They are shared with
 * the team and not moved into its stack, because the removal of a stack deletes what it has.
 */
record Adoption(View view, Team team) {

    private record Used(Table<?> table, String id, Annotations annotations) {}

    /** The team with those that only its own services use, among the objects of the stacks that it did not have before. */
    Team complete(Team former) {
        Team.Builder complete = team.toBuilder();
        Set<String> ofOthers = view.find(Table.SERVICES, By.ALL).stream().filter(service -> !owns(team, service))
                .flatMap(Adoption::references).collect(Collectors.toSet());
        unshared(service -> !owns(former, service))
                .filter(used -> Ownership.stack(used.annotations()).isEmpty() && !ofOthers.contains(used.id()))
                .filter(used -> Teams.shared(complete.build(), used.table()).size() < TeamRules.MOST_ENTRIES)
                .forEach(used -> share(complete, used));
        return complete.build();
    }

    /** Such as {@code secret db-password}. */
    List<String> unshared() {
        return unshared(_ -> true).map(used -> used.table().kind() + " " + used.annotations().getName()).sorted()
                .toList();
    }

    private Stream<Used> unshared(Predicate<Service> counts) {
        TeamScope scope = new TeamScope(true, List.of(team));
        return view.find(Table.SERVICES, Teams.objectsOf(team)).stream().filter(counts).flatMap(Adoption::references)
                .distinct().flatMap(id -> Stream.of(Table.SECRETS, Table.CONFIGS, Table.NETWORKS)
                        .flatMap(table -> Stream.<Message>ofNullable(view.get(table, id))
                                .filter(object -> !scope.sees(object))
                                .map(object -> new Used(table, id, Ownership.annotations(object)))));
    }

    private static void share(Team.Builder team, Used used) {
        String name = used.annotations().getName();
        if (used.table().equals(Table.SECRETS)) {
            team.addSecrets(name);
        } else if (used.table().equals(Table.CONFIGS)) {
            team.addConfigs(name);
        } else {
            team.addNetworks(name);
        }
    }

    private static Stream<String> references(Service service) {
        return SpecReferences.ids(service.getSpec()).stream();
    }

    private static boolean owns(Team team, Service service) {
        return Ownership.ownsStack(team, Ownership.stack(service.getSpec().getAnnotations()));
    }
}
