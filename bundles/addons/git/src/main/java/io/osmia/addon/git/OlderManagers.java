package io.osmia.addon.git;

import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.CommandException;
import io.osmia.client.plugin.Invocation;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds managers of release 1.1.0, which would drop newer settings from a record. */
final class OlderManagers {

    private static final int LEVEL = 7;

    private OlderManagers() {}

    /** The host name of one. */
    static Optional<String> find(OsmiaClient client) {
        return client.nodes().list().stream().filter(OlderManagers::isOlderManager)
                .map(node -> node.getDescription().getHostname()).findFirst();
    }

    static void refuseFlags(Invocation call, String... flags) {
        Stream.of(flags).filter(call::isSet).findFirst().ifPresent(flag -> refuse(call, flag));
    }

    static void refuse(Invocation call, String feature) {
        if (find(call.client()).orElse(null) instanceof String manager) {
            throw new CommandException(
                    feature + " needs feature level " + LEVEL + " on all managers; upgrade " + manager + " first");
        }
    }

    private static boolean isOlderManager(Node node) {
        String level = node.getDescription().getEngine().getLabelsOrDefault("osmia.feature-level", "");
        return (node.getRole() == NodeRole.MANAGER || node.getSpec().getDesiredRole() == NodeRole.MANAGER)
                && level.matches("[0-9]{1,9}") && Integer.parseInt(level) < LEVEL;
    }
}
