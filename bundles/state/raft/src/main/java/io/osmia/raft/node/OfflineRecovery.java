package io.osmia.raft.node;

import io.osmia.raft.Backup;
import io.osmia.raft.OfflineState;
import io.osmia.raft.RaftIdentity;
import io.osmia.raft.StateException;
import io.osmia.raft.internal.recovery.OfflineGroup;
import io.osmia.raft.internal.recovery.RestoredGroup;
import io.osmia.roles.LogKeys;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Inspects and restores the raft state of a node that does not run. */
public final class OfflineRecovery {

    private OfflineRecovery() {}

    /**
     * Reads the raft state of a state directory, and changes nothing in {@code raft/}.
     *
     * @param keys the log keys; null when the state is not sealed
     * @throws StateException when a node holds the directory, it has no raft state, is damaged, or sealed with a key
     *     that is not given
     */
    public static OfflineState inspect(Path stateDir, @Nullable LogKeys keys) {
        try (StateDirectory held = hold(stateDir)) {
            return new OfflineGroup(held.path(), keys).inspect();
        }
    }

    /** Repairs a lost vote and lost members, as a start does, and returns a line for each repair. Fails like {@link #inspect}. */
    public static List<String> mend(Path stateDir, @Nullable LogKeys keys, boolean dryRun) {
        try (StateDirectory held = hold(stateDir)) {
            return new OfflineGroup(held.path(), keys).mend(dryRun);
        }
    }

    private static StateDirectory hold(Path stateDir) {
        if (RaftState.identity(stateDir).isEmpty()) {
            throw new StateException(stateDir, "holds no raft state");
        }
        return StateDirectory.open(stateDir);
    }

    /**
     * Restores a backup into a state directory that has no raft state, as a cluster of one manager with the objects of the
     * backup.
     *
     * @param nodeId of the node whose certificate is, or will be, in the directory; the cluster id is the backup's
     * @throws StateException when a node holds the directory, or it has raft state
     */
    public static void restore(Path stateDir, Backup whole, String nodeId, boolean rehearsal) {
        if (RaftState.identity(stateDir).isPresent()) {
            throw new StateException(stateDir,
                    "has raft state already; keep it, and restore into a new state directory");
        }
        try (StateDirectory held = StateDirectory.open(stateDir)) {
            RaftIdentity identity = new RaftIdentity(whole.clusterId(), RaftState.newRaftId(), nodeId);
            new RestoredGroup(held.path(), identity).write(whole, rehearsal);
        }
    }
}
