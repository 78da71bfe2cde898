package io.osmia.store.teams;

import com.google.protobuf.Message;
import io.osmia.model.Ownership;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.View;
import io.osmia.wire.ClientRole;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Secret;
import java.util.List;
import java.util.stream.Stream;

/**
 * The part of the cluster that a caller may reach. This is the one place that decides it.
 *
 * @param limited false for a caller who reaches everything
 * @param teams those of the caller's teams that exist
 */
public record TeamScope(boolean limited, List<Team> teams) {

    public static final TeamScope ALL = new TeamScope(false, List.of());

    /** @param role the role in the caller's certificate */
    public static TeamScope of(View view, String role) {
        return ClientRole.isLimited(role)
                ? new TeamScope(true,
                        ClientRole.teams(role).stream().flatMap(name -> Teams.named(view, name).stream()).toList())
                : ALL;
    }

    /** The state as a caller with this role sees it. */
    public static View view(View whole, String role) {
        return of(whole, role).view(whole);
    }

    /** The state without the objects that the caller does not {@link #sees see}. Resources are all there, for the handlers' own use. */
    public View view(View whole) {
        return limited ? new ScopedView(whole, this) : whole;
    }

    public boolean hasStack(String stack) {
        return !limited || teams.stream().anyMatch(team -> Ownership.ownsStack(team, stack));
    }

    /** Whether the object is in a stack of the caller's teams. */
    public boolean owns(Message object) {
        return !limited || hasStack(Ownership.stack(Ownership.annotations(object)));
    }

    /** Besides its own objects a caller sees nodes, the cluster, the ingress network and what is shared with it. */
    public boolean sees(Message object) {
        return owns(object) || switch (object) {
            case Node _,Cluster _ -> true;
            case Network network -> NetworkUse.isIngress(network)
                    || isShared(Table.NETWORKS, network);
            case Secret secret -> isShared(Table.SECRETS, secret);
            case Config config -> isShared(Table.CONFIGS, config);
            default -> false;
        };
    }

    /** Whether the caller owns the object with this id. Always true without limits, even if the object does not exist. */
    public boolean owns(View view, Table<?> table, String id) {
        return !limited || (view.get(table, id) instanceof Message object && owns(object));
    }

    /** A node without what it tells of the objects of others. */
    public Node shown(Node node) {
        return limited ? node.toBuilder().clearAttachments().build() : node;
    }

    private boolean isShared(Table<?> table, Message object) {
        return shared(table).anyMatch(Ownership.annotations(object).getName()::equals);
    }

    /** The names of the objects of others that the caller may use. */
    Stream<String> shared(Table<?> table) {
        return teams.stream().flatMap(team -> Teams.shared(team, table).stream());
    }
}
