package io.osmia.raft.internal.disk;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.util.JvmPauseMonitor;
import org.apache.ratis.util.Timestamp;

/**
 * The private fields of Ratis that this bundle uses by reflection, because Ratis has no interface for them. A test fails when
 * another version of Ratis renames one or changes its type.
 */
public enum RatisField {
    // Needed to end the log's writer thread without waiting for its next poll: see LogWriter.
    LOG_WORKER("server.raftlog.segmented.SegmentedRaftLog", "fileLogWorker", Object.class),
    WORKER_THREAD("server.raftlog.segmented.SegmentedRaftLogWorker", "workerThreadExecutor", ExecutorService.class),
    WORKER_RUNNING("server.raftlog.segmented.SegmentedRaftLogWorker", "running", boolean.class),
    WORKER_QUEUE("server.raftlog.segmented.SegmentedRaftLogWorker", "queue", Object.class),
    QUEUE_LOCK("util.DataBlockingQueue", "lock", Lock.class),
    QUEUE_NOT_EMPTY("util.DataBlockingQueue", "notEmpty", Condition.class),

    // Needed to end the thread that applies the log after a failure: see LogApplier.
    SERVER_STATE("server.impl.RaftServerImpl", "state", Object.class),
    UPDATER("server.impl.ServerState", "stateMachineUpdater", Supplier.class),
    UPDATER_STATE("server.impl.StateMachineUpdater", "state", Enum.class),
    UPDATER_STOP_INDEX("server.impl.StateMachineUpdater", "stopIndex", AtomicReference.class),

    // Needed to write the term and the vote safely: see VoteFile.
    VOTE_HOLDER("server.storage.RaftStorageImpl", "metaFile", Object.class),
    VOTE_FILE("server.storage.RaftStorageImpl$MetaFile", "ref", AtomicReference.class),

    // Needed to wait longer for a slow member than for one that is gone: see RatisTimers.
    PAUSE_MONITOR("server.impl.RaftServerProxy", "pauseMonitor", JvmPauseMonitor.class),
    FIRST_ELECTION("server.impl.RaftServerImpl", "firstElectionSinceStartup", AtomicBoolean.class),
    ROLE("server.impl.RaftServerImpl", "role", Object.class),
    ROLE_SINCE("server.impl.RoleInfo", "transitionTime", AtomicReference.class),
    FOLLOWER("server.impl.RoleInfo", "followerState", AtomicReference.class),
    FOLLOWER_REQUESTS("server.impl.FollowerState", "outstandingOp", AtomicInteger.class),
    FOLLOWER_LAST_REQUEST("server.impl.FollowerState", "lastRpcTime", Timestamp.class),

    // Needed to watch the connections that Ratis dials, and to use them: see RaftEventLoops and RatisChannels.
    DIALING_THREADS("grpc.server.GrpcServicesImpl$Builder", "clientWorkers", EventLoopGroup.class),
    CHANNEL("grpc.server.GrpcServerProtocolClient", "channel", ManagedChannel.class),

    // Needed to replace the connection to a member whose address has changed: see PeerAddresses.
    CONNECTIONS("util.PeerProxyMap", "peers", Map.class),
    CONNECTIONS_LOCK("util.PeerProxyMap", "resetLock", Object.class),
    CONNECTION_PEER("util.PeerProxyMap$PeerAndProxy", "peer", RaftPeer.class);

    private final String owner;
    private final String fieldName;
    private final Class<?> type;

    RatisField(String owner, String fieldName, Class<?> type) {
        this.owner = "org.apache.ratis." + owner;
        this.fieldName = fieldName;
        this.type = type;
    }

    /** @throws ReflectiveOperationException when this version of Ratis has no such field, or the object is of another class */
    public Object read(Object of) throws ReflectiveOperationException {
        Field field = field();
        if (!field.getDeclaringClass().isInstance(of)) {
            throw new NoSuchFieldException(of.getClass().getName() + " has no field " + fieldName);
        }
        field.setAccessible(true);
        return field.get(of);
    }

    public void write(Object of, Object value) throws ReflectiveOperationException {
        Field field = field();
        field.setAccessible(true);
        field.set(of, value);
    }

    Field field() throws ReflectiveOperationException {
        Field field = Class.forName(owner, false, RaftServer.class.getClassLoader()).getDeclaredField(fieldName);
        if (!type.isAssignableFrom(field.getType())) {
            throw new NoSuchFieldException(field + " is not of type " + type.getName());
        }
        return field;
    }
}
