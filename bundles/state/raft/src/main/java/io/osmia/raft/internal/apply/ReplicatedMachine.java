package io.osmia.raft.internal.apply;

import io.osmia.raft.internal.check.GroupFiles;
import io.osmia.raft.internal.write.PendingEntry;
import io.osmia.store.machine.StoreMachine;
import io.osmia.wire.osmia.LogEntry;
import io.osmia.wire.osmia.Transaction;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** The store as the state machine of Ratis. Each instance of Ratis gets a new machine for the same store. */
public final class ReplicatedMachine extends BaseStateMachine {

    private final StoreMachine machine;
    private final SnapshotTaker snapshots;
    private final Consumer<PendingEntry> applied;
    private final RaftEvents events;
    private final AppliedProgress progress;
    private final StateChecks checks;
    private final SimpleStateMachineStorage storage = new CachedSnapshotStorage();

    private final GroupFiles files;
    private final LogSync sync;
    private final VoteFile vote;

    /* Guarded by this. */
    private boolean detached;

    /**
     * @param progress told how much of the log is applied
     * @param checks compares the store with digests in the log
     * @param applied told of entries that this manager has proposed, on the thread that applies the log
     * @param events receives all other events; must only queue them, because Ratis holds locks
     */
    public ReplicatedMachine(
            GroupFiles files,
            StoreMachine machine,
            SnapshotTaker snapshots,
            AppliedProgress progress,
            StateChecks checks,
            Consumer<PendingEntry> applied,
            RaftEvents events) {
        this.files = files;
        this.sync = new LogSync(files);
        this.vote = new VoteFile(files, events::logFailed);
        this.machine = machine;
        this.progress = progress;
        this.checks = checks;
        this.snapshots = snapshots;
        this.applied = applied;
        this.events = events;
    }

    @Override
    public void initialize(RaftServer raftServer, RaftGroupId groupId, RaftStorage raftStorage) throws IOException {
        super.initialize(raftServer, groupId, raftStorage);
        storage.init(raftStorage);
        vote.installIn(raftStorage);
        sync.opened();
        getLifeCycle().startAndTransition(this::load, IOException.class);
    }

    /** Called by the thread that writes the log, before it syncs entries. */
    @Override
    public CompletableFuture<Void> flush(long index) {
        try {
            sync.beforeEntries();
            return CompletableFuture.completedFuture(null);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Called when a snapshot has arrived completely, before Ratis deletes the log. */
    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        try {
            sync.segments();
            ReceivedSnapshots.keep(files);
        } catch (IOException e) {
            throw failed(e);
        }
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    private UncheckedIOException failed(IOException cause) {
        events.logFailed(cause);
        return new UncheckedIOException(cause);
    }

    @Override
    public void reinitialize() throws IOException {
        try {
            getLifeCycle().transition(LifeCycle.State.STARTING);
            load();
            getLifeCycle().transition(LifeCycle.State.RUNNING);
        } catch (IOException | RuntimeException | Error e) {
            // Ratis ends the division after this, and says so only in its log.
            events.logFailed(e);
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        getLifeCycle().checkStateAndClose();
        sync.close();
    }

    private void load() throws IOException {
        @Nullable SingleFileSnapshotInfo snapshot = storage.loadLatestSnapshot();
        snapshots.open(storage, snapshot == null ? RaftLog.INVALID_LOG_INDEX : snapshot.getIndex());
        if (snapshot == null) {
            return;
        }
        Path file = snapshot.getFile().getPath();
        // The store survives a restart of Ratis and is at least as new as this manager's own snapshots, but a snapshot
        // from the leader may be newer.
        if (progress.index() < snapshot.getIndex()) {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
                machine.restore(snapshots.sealer().snapshotFrom(in));
            }
            snapshots.restored();
        }
        snapshots.size(Files.size(file));
        setLastAppliedTermIndex(snapshot.getTermIndex());
        progress.reached(snapshot.getIndex());
    }

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
        if (!(request.getMessage() instanceof OwnEntry(var pending, var content))) {
            throw new StateMachineException("only the manager's own proposer writes", false);
        }
        return TransactionContext.newBuilder()
                .setStateMachine(this)
                .setClientRequest(request)
                .setLogData(content)
                .setStateMachineContext(pending)
                .build();
    }

    /** Called under Ratis's lock: the term cannot change between this and the append. */
    @Override
    public TransactionContext preAppendTransaction(TransactionContext context) throws IOException {
        long term = division().getInfo().getCurrentTerm();
        if (context.getStateMachineContext() instanceof PendingEntry pending && pending.term() != term) {
            throw new StateMachineException(
                    "the entry is of term " + pending.term() + ", in force is term " + term, false);
        }
        return context;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext context) {
        LogEntryProto raftEntry = context.getLogEntry();
        try {
            PendingEntry own = context.getStateMachineContext() instanceof PendingEntry p ? p : null;
            LogEntry entry = own == null ? decode(raftEntry) : own.entry();
            boolean fresh = apply(entry);
            if (own != null && !fresh) {
                throw new IllegalStateException("own entry " + raftEntry.getIndex() + " has versions of others");
            }
            updateLastAppliedTermIndex(raftEntry.getTerm(), raftEntry.getIndex());
            progress.reached(raftEntry.getIndex());
            if (own != null) {
                applied.accept(own);
            }
            checks.entry(entry);
            snapshots.applied(getLastAppliedTermIndex());
            return CompletableFuture.completedFuture(Message.EMPTY);
        } catch (IOException | RuntimeException | Error e) {
            // Ratis ends the division after this; the cause would be lost in its log.
            events.logFailed(e);
            throw new IllegalStateException("cannot apply log entry " + raftEntry.getIndex(), e);
        }
    }

    /** Applies the transactions of an entry. Returns false when some were in the store already. */
    private synchronized boolean apply(LogEntry entry) {
        if (detached) {
            throw new IllegalStateException("this instance of Ratis is detached from the store");
        }
        boolean fresh = true;
        for (Transaction transaction : entry.getTransactionsList()) {
            if (machine.apply(transaction) == null) {
                fresh = false;
            } else {
                checks.transaction(machine.committed());
            }
        }
        return fresh;
    }

    /** Stops applying entries. The store allows one writer, which will be the machine of the next instance. */
    public synchronized void detach() {
        detached = true;
    }

    private LogEntry decode(LogEntryProto entry) throws IOException {
        return snapshots.sealer().open(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
    }

    /** Only returns the index of the latest snapshot; {@link SnapshotTaker} writes snapshots. */
    @Override
    public long takeSnapshot() {
        @Nullable SnapshotInfo latest = getLatestSnapshot();
        return latest == null ? RaftLog.INVALID_LOG_INDEX : latest.getIndex();
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        super.notifyTermIndexUpdated(term, index);
        progress.reached(index);
        snapshots.applied(TermIndex.valueOf(term, index));
    }

    @Override
    public void notifyLeaderReady() {
        events.leaderReady();
    }

    /**
     * Reports the loss of leadership once Ratis's leader thread can no longer write, since the event may close the log.
     * That thread writes only under the member's lock, and checks whether to end whenever it takes the lock; so this
     * takes the lock first.
     */
    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        synchronized (division()) {
            events.leaderLost();
        }
    }

    /**
     * Called under the member's lock. When an election is won while the member closes, Ratis would begin to lead after the
     * close has ended all leading; the exception prevents that.
     *
     * <p>This comes before the member answers a new leader or acts as one, so it fails unless the term is on disk.
     */
    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, @Nullable RaftPeerId leader) {
        if (member.getPeerId().equals(leader) && !division().getInfo().isAlive()) {
            throw new IllegalStateException("this member closes, and does not lead any more");
        }
        try {
            vote.getMetadata();
        } catch (IOException e) {
            throw failed(e);
        }
        events.leaderChanged();
    }

    private RaftServer.Division division() {
        try {
            return getServer().join().getDivision(getGroupId());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto changed) {
        snapshots.members(
                LogEntryProto.newBuilder().setTerm(term).setIndex(index).setConfigurationEntry(changed).build());
        ByteString self = getId().toByteString();
        boolean member = Stream.concat(changed.getPeersList().stream(), changed.getOldPeersList().stream())
                .anyMatch(peer -> peer.getId().equals(self));
        events.membersChanged(member);
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean all) {
        if (!all) {
            events.ended();
        }
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto failed) {
        events.logFailed(cause);
    }

    /** The proposer's message to Ratis: the bytes for the log, and the entry that waits for their commit. */
    public record OwnEntry(PendingEntry pending, ByteString content) implements Message {

        @Override
        public ByteString getContent() {
            return content;
        }
    }
}
