package io.osmia.shell.internal.machines;

import io.osmia.client.reboots.Reboots;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import java.util.List;

/** The checks before a command takes the machines away one at a time. */
final class RoundRisks {

    private RoundRisks() {}

    static void requireAllPresent(List<Node> nodes) {
        Reboots.absence(nodes).ifPresent(text -> {
            throw Failure
                    .refused(text
                            + ", so no other node is rebooted or restarted; bring it back, or remove it with 'osmia node rm'");
        });
    }

    static void warnOfManagers(NodeConnection session, List<Node> nodes, Cluster cluster) {
        if (nodes.stream().filter(Node::hasManagerStatus).count() < 3) {
            Warning.print(session,
                    "with fewer than three managers, nothing can be changed and no task is replaced while a manager restarts");
        }
        if (cluster.getSpec().getEncryptionConfig().getAutoLockManagers()) {
            Warning.print(session,
                    "the managers are locked: each needs OSMIA_UNLOCK_KEY in its /run/osmia.env to start again."
                            + " Save the key from 'osmia cluster unlock-key' first");
        }
    }
}
