package io.osmia.raft;

import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.roles.LogKeys;
import io.osmia.roles.LogTimings;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * How to open the replicated store.
 *
 * @param stateDir the node's state directory; raft keeps to {@code raft/} in it
 * @param identity cluster, raft id and node id; must match the state on disk
 * @param start how to treat the state on disk
 * @param addresses where this member listens and is reached
 * @param clock for the times in the objects
 * @param limits tunables
 * @param credentials for the raft port; null for a member that never has others
 * @param logKeys keys that log and snapshots are sealed with; null leaves them in clear text
 * @param excluded nodes that are kept off the raft port although their certificate is valid
 * @param missingKey asked for log keys that this member does not hold
 * @param seal whether a cluster of one that has no log key yet gets one when it is opened, and all on disk is sealed
 *     with it
 * @param timings receives the durations of commits and snapshots
 */
public record RaftConfig(
        Path stateDir,
        RaftIdentity identity,
        Start start,
        Addresses addresses,
        Clock clock,
        RaftLimits limits,
        @Nullable Credentials credentials,
        @Nullable LogKeys logKeys,
        Exclusion excluded,
        MissingKey missingKey,
        boolean seal,
        LogTimings timings) {

    /** How to treat the state on disk. */
    public enum Start {
        /** Opens the existing state, or founds a cluster of one when there is none. */
        FOUND,
        /** Opens the existing state; fails when there is none. */
        RECOVER,
        /** Opens the existing state, or an empty group that waits for the leader to add this member. */
        JOIN,
        /** Opens the existing state as a cluster of one, dropping all other members (rule 8.3.6). */
        FORCE_NEW
    }

    /**
     * Where a member listens and is reached.
     *
     * @param api host:port of the remote API as advertised; see {@code RaftNode.advertise}
     * @param listenRaft host:port to listen on for other members, port 0 for any free one
     * @param advertiseRaft host:port where other members reach that; empty for the host of the API's address with the port that
     *     was bound; port 0 stands for the one that was bound
     */
    public record Addresses(String api, String listenRaft, String advertiseRaft) {}

}
