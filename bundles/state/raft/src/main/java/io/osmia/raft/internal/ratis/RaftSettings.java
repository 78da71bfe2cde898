package io.osmia.raft.internal.ratis;

import io.osmia.raft.internal.transport.NoTransport;
import io.osmia.raft.internal.transport.TlsTransport;
import io.osmia.raft.internal.write.Proposer;
import io.osmia.text.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The settings of Ratis. Its defaults are made for other workloads than a manager's. */
final class RaftSettings {

    /** Size of a log segment: small enough that purging, which takes whole segments, follows the snapshots closely. */
    private static final SizeInBytes SEGMENT = SizeInBytes.valueOf(4L << 20);

    /**
     * Space is preallocated so that most writes do not change the size of the file, which would cost each sync a second
     * write.
     */
    private static final SizeInBytes PREALLOCATED = SizeInBytes.valueOf(1L << 20);

    /** Size limit of an entry: the largest transaction (rule 1.2.3: 1.5 MiB) and its framing. */
    private static final int GREATEST_ENTRY = 2 << 20;

    /** Size limit of a message: an entry or a chunk of a snapshot, and its framing. */
    private static final SizeInBytes GREATEST_MESSAGE = SizeInBytes.valueOf(4L << 20);

    /**
     * A follower stands for election when it has not heard of the leader for a random time between these two, in
     * milliseconds, unless the {@link FailureDetector} still waits for that leader.
     */
    static final int TIMEOUT_MIN = 500;

    static final int TIMEOUT_MAX = 1_000;

    /** Milliseconds for one call between members. */
    static final int REQUEST_TIMEOUT = 10_000;

    private RaftSettings() {}

    /** The settings for a cluster of one: no transport, and nobody to wait for before an election. */
    static RaftProperties alone(Path raftDir) {
        RaftProperties p = common(raftDir);
        RaftConfigKeys.Rpc.setType(p, new NoTransport());
        firstElectionAtOnce(p);
        // A sole member waits for no leader, but its thread checks the majority once in each longest timeout.
        RaftServerConfigKeys.Rpc.setTimeoutMin(p, millis(50));
        RaftServerConfigKeys.Rpc.setTimeoutMax(p, millis(TIMEOUT_MAX));
        return p;
    }

    /**
     * The settings for a member of a group of several, or for a member that is about to add a second member.
     *
     * @param sole whether it is the only member as yet, and so has nobody to wait for before its first election
     */
    static RaftProperties clustered(Path raftDir, HostPort listen, boolean sole) {
        RaftProperties p = common(raftDir);
        if (sole) {
            firstElectionAtOnce(p);
        }
        RaftConfigKeys.Rpc.setType(p, new TlsTransport());
        GrpcConfigKeys.Server.setHost(p, listen.host());
        GrpcConfigKeys.Server.setPort(p, listen.port());
        GrpcConfigKeys.setMessageSizeMax(p, GREATEST_MESSAGE);
        // A follower that has to catch up must not hold up the heartbeats to it.
        GrpcConfigKeys.Server.setHeartbeatChannel(p, true);
        GrpcConfigKeys.Server.setStubPoolSize(p, 1);
        // With 0, TlsTransport can give Ratis its event loops. Ratis would close its own ones with Netty's quiet period, 2 s each time.
        GrpcConfigKeys.Server.setBossGroupSize(p, 0);
        GrpcConfigKeys.Server.setWorkerGroupSize(p, 0);
        GrpcConfigKeys.Client.setWorkerGroupSize(p, 0);
        RaftServerConfigKeys.Rpc.setTimeoutMin(p, millis(TIMEOUT_MIN));
        RaftServerConfigKeys.Rpc.setTimeoutMax(p, millis(TIMEOUT_MAX));
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(p, millis(2 * TIMEOUT_MAX));
        // Pause before entries are sent to followers; 1 ms by default.
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(p, TimeDuration.ZERO);
        // Pauses after failed appends, each with its number of attempts; up to 5 s by default. After a pause that is longer than the
        // heartbeat interval Ratis sends only a heartbeat, which never finds the end of a log that is shorter than it remembers.
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(p, "1ms,10, 100ms,1000000000");
        // With this, a follower queues batches outside its log, and acknowledges a longer repetition of one without writing it.
        // MemberRequests orders the requests instead; RatisFaultsTest tells when Ratis is mended.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(p, false);
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(p, true);
        // Chunks take the place of heartbeats, so they have to be frequent on a slow link too.
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(p, SizeInBytes.valueOf(64L << 10));
        RaftServerConfigKeys.Rpc.setRequestTimeout(p, millis(REQUEST_TIMEOUT));
        RaftServerConfigKeys.Rpc.setSlownessTimeout(p, TimeDuration.valueOf(60, TimeUnit.SECONDS));
        // Time limit for a new member to answer. It has just started, often on a busy machine, where its first TLS
        // handshake alone can take 2.5 s.
        RaftServerConfigKeys.setStagingTimeout(p, millis(10_000));
        return p;
    }

    private static RaftProperties common(Path raftDir) {
        RaftProperties p = new RaftProperties();
        storage(p, raftDir);
        elections(p);
        memory(p);
        return p;
    }

    private static void firstElectionAtOnce(RaftProperties p) {
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(p, millis(1));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(p, millis(2));
    }

    static void lengthenFirstElection(RaftProperties p, long factor) {
        // Only the maximum grows: Ratis reads the two one after the other, and its timer fails if they cross.
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(p, millis(factor * TIMEOUT_MAX));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(p, millis(TIMEOUT_MIN));
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }

    private static void storage(RaftProperties p, Path raftDir) {
        RaftServerConfigKeys.setStorageDir(p, List.of(raftDir.toFile()));
        RaftServerConfigKeys.setRemovedGroupsDir(p, raftDir.resolve("removed").toFile());
        RaftServerConfigKeys.Log.setSegmentSizeMax(p, SEGMENT);
        RaftServerConfigKeys.Log.setPreallocatedSize(p, PREALLOCATED);
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(p, false);
        RaftServerConfigKeys.Log.setAsyncFlushEnabled(p, false);
        RaftServerConfigKeys.Log.setCorruptionPolicy(p, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
        // Otherwise an entry with the commit index follows each write: a second sync for something that a restart finds out
        // anyway.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(p, false);
        RaftServerConfigKeys.Log.setPurgeGap(p, 1);
        // Our own SnapshotTaker takes snapshots, removes old ones, and says how much of the log may go.
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(p, false);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(p, 1);
    }

    private static void elections(RaftProperties p) {
        RaftServerConfigKeys.LeaderElection.setPreVote(p, true);
        RaftServerConfigKeys.LeaderElection.setMemberMajorityAdd(p, false);
        RaftServerConfigKeys.setSleepDeviationThreshold(p, TimeDuration.valueOf(10, TimeUnit.SECONDS));
    }

    private static void memory(RaftProperties p) {
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(p, SizeInBytes.valueOf(GREATEST_ENTRY));
        RaftServerConfigKeys.Log.setWriteBufferSize(p, SizeInBytes.valueOf(GREATEST_ENTRY + 1024));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(p, 2);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(p, SizeInBytes.valueOf(16L << 20));
        RaftServerConfigKeys.Write.setElementLimit(p, 2 * Proposer.MOST_IN_FLIGHT);
        RaftServerConfigKeys.Write.setByteLimit(p, SizeInBytes.valueOf(256L << 20));
        // Ratis remembers replies for requests that are repeated; the proposer never repeats one.
        RaftServerConfigKeys.RetryCache.setExpiryTime(p, TimeDuration.valueOf(1, TimeUnit.SECONDS));
    }
}
