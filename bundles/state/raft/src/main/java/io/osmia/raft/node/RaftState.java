package io.osmia.raft.node;

import io.osmia.raft.RaftIdentity;
import io.osmia.raft.internal.disk.IdentityFile;
import io.osmia.raft.internal.disk.RaftFolder;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;

/** The folder {@code raft} of a state directory, while no node uses it. */
public final class RaftState {

    private RaftState() {}

    /** An id for a new member: random, positive, below 2^63 (rule 8.1.1). */
    public static long newRaftId() {
        return ThreadLocalRandom.current().nextLong(Long.MAX_VALUE) + 1;
    }

    /**
     * Removes the folder with everything in it.
     *
     * @throws StateException when something cannot be removed
     */
    public static void wipe(Path stateDir) {
        RaftFolder.wipe(stateDir);
    }

    /** Finishes an interrupted removal. Call it before reading anything in the folder. */
    public static void finishWipe(Path stateDir) {
        RaftFolder.finishWipe(stateDir);
    }

    /**
     * The member that the folder belongs to; empty when there is no raft state yet.
     *
     * @throws StateException when the identity file is damaged
     */
    public static Optional<RaftIdentity> identity(Path stateDir) {
        return IdentityFile.of(stateDir).read();
    }

    /** The raft id that the folder belongs to; empty when there is none. */
    public static OptionalLong raftId(Path stateDir) {
        return identity(stateDir)
                .map(identity -> OptionalLong.of(identity.raftId()))
                .orElse(OptionalLong.empty());
    }
}
