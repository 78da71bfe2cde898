package io.osmia.shell.internal.cluster;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.swarmkit.KeyRotation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "unlock-key", description = "Print the key that unlocks the managers of this cluster.")
final class ClusterUnlockKey extends SessionCommand {

    @Option(names = "--rotate", description = "Rotate the unlock key. A manager that is down needs the previous key for its next start.")
    private boolean rotate;

    @Option(names = {"-q", "--quiet"}, description = "Print only the key.")
    private boolean quiet;

    ClusterUnlockKey(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        // Read before the rotation, so that the command fails without a change if the managers are not locked.
        String former = key();
        if (rotate) {
            Clusters.rotate(session, KeyRotation.newBuilder().setManagerUnlockKey(true).build());
        }
        String key = rotate ? key() : former;
        if (quiet) {
            session.out().println(key);
        } else {
            Clusters.printUnlockKey(session, key);
        }
    }

    private String key() {
        return Clusters.unlockKey(session)
                .orElseThrow(() -> Failure.refused("autolock is off, so there is no unlock key; "
                        + "'osmia cluster update --autolock=true' turns it on"));
    }
}
