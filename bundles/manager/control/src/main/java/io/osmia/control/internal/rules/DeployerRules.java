package io.osmia.control.internal.rules;

import com.google.protobuf.Message;
import io.osmia.control.Refusal;
import io.osmia.model.Ownership;
import io.osmia.model.SpecReferences;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.By;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.teams.TeamScope;
import io.osmia.wire.swarmkit.ConfigReference;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretReference;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeSecret;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the objects of a caller who is limited to teams apart from those of others. */
public final class DeployerRules {

    /** Names by which the cluster finds objects of its own. */
    private static final Pattern RESERVED = Pattern.compile("(?i)ingress|host|bridge|osmia[.-].*");
    private static final String GROUP = "group:";

    private DeployerRules() {}

    public static Optional<Refusal> creation(TeamScope scope, String kind, Message object) {
        String name = Ownership.annotations(object).getName();
        String stack = Ownership.stack(Ownership.annotations(object));
        if (!scope.owns(object)) {
            return denied(kind + " " + name
                    + (stack.isEmpty() ? " needs the label " + Ownership.STACK_LABEL + "=STACK"
                            : " is in the stack " + stack)
                    + "; the stacks of your teams are "
                    + scope.teams().stream().flatMap(team -> team.getStacksList().stream()).toList());
        }
        if (RESERVED.matcher(name).matches()) {
            return denied("the name " + name + " is reserved for the cluster; choose another");
        }
        if (scope.teams().stream()
                .noneMatch(team -> Ownership.ownsStack(team, stack) && Ownership.ownsName(team, name))) {
            return denied(
                    "the name of " + kind + " " + name + " does not belong to your team; begin it with " + stack + "_");
        }
        return switch (object) {
            case Secret secret when secret.getSpec().hasDriver() ->
                denied("secret " + name
                        + " has a driver, which can read the values of all teams; ask an operator to create it");
            case Network network when NetworkUse.isIngress(network) ->
                denied("the ingress network serves all teams; ask an operator to create it");
            case Volume volume when !volume.getSpec().getGroup().isEmpty()
                    && !ownsName(scope, volume.getSpec().getGroup()) ->
                denied("the group of volume " + name + " does not belong to your team; begin it with " + stack + "_");
            default -> Optional.empty();
        };
    }

    /** Checks the new references that are resolved later, and so may name an object that does not exist yet. */
    public static Optional<Refusal> references(View whole, TeamScope scope, Message before, Message after) {
        Set<Reference> known = references(before).collect(Collectors.toSet());
        return references(after).filter(reference -> !known.contains(reference) && !isOwn(whole, scope, reference))
                .findFirst()
                .flatMap(reference -> denied(
                        reference.table().kind() + " " + reference.name() + " not found in the stacks of your teams"));
    }

    private record Reference(Table<?> table, String name, By query) {}

    private static Stream<Reference> references(Message object) {
        return switch (object) {
            case Service service -> Stream.concat(
                    ServiceSettings.DEPENDS_ON.of(service.getSpec()).stream()
                            .map(name -> new Reference(Table.SERVICES, name, By.name(name))),
                    ofContainer(SpecReferences.container(service.getSpec().getTask())));
            case Volume volume -> volume.getSpec().getSecretsList().stream().map(VolumeSecret::getSecret)
                    .map(id -> byId(Table.SECRETS, id));
            default -> Stream.empty();
        };
    }

    private static Stream<Reference> ofContainer(ContainerSpec container) {
        return Stream.of(
                container.getSecretsList().stream().map(SecretReference::getSecretId)
                        .map(id -> byId(Table.SECRETS, id)),
                container.getConfigsList().stream().map(ConfigReference::getConfigId)
                        .map(id -> byId(Table.CONFIGS, id)),
                container.getMountsList().stream().filter(mount -> mount.getType() == Mount.Type.CLUSTER)
                        .map(mount -> volume(mount.getSource())))
                .flatMap(part -> part);
    }

    private static Reference byId(Table<?> table, String id) {
        return new Reference(table, id, By.idPrefix(id));
    }

    private static Reference volume(String source) {
        String name = source.startsWith(GROUP) ? source.substring(GROUP.length()) : source;
        return new Reference(Table.VOLUMES, name, source.startsWith(GROUP) ? new By.VolumeGroup(name) : By.name(name));
    }

    private static boolean isOwn(View whole, TeamScope scope, Reference reference) {
        List<? extends Message> found = whole.find(reference.table(), reference.query());
        // Others could add their volumes to a group with a foreign name later.
        boolean claimsName = found.isEmpty() || reference.query() instanceof By.VolumeGroup;
        return found.stream().allMatch(scope::sees) && (!claimsName || ownsName(scope, reference.name()));
    }

    private static boolean ownsName(TeamScope scope, String name) {
        return scope.teams().stream().anyMatch(team -> Ownership.ownsName(team, name));
    }

    private static Optional<Refusal> denied(String text) {
        return Optional.of(Refusal.denied(text));
    }
}
