package io.osmia.raft.internal.transport;

import io.osmia.raft.internal.apply.ReceivedSnapshots;
import io.osmia.raft.internal.check.GroupFiles;
import io.osmia.raft.internal.check.SnapshotMembers;
import io.osmia.roles.LogTimings;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stands between the raft port and Ratis, and keeps the rules of Raft that Ratis 3.3.0 breaks when a disk or a message is slow:
 *
 * <ul>
 * <li>A request is checked and its entries enter the log in one step, so that no vote or snapshot comes between the two.
 * <li>Entries are acknowledged only when the log has them and is synced that far.
 * <li>No request is answered after a failed write of the term, or before replaced entries are cut off on disk.
 * <li>A request for another member is refused. After a wrong address, Ratis would count a vote twice, or follow itself.
 * <li>A repeated or late request changes nothing.
 * <li>A snapshot replaces the whole log, unless the log has the snapshot's last entry. The members change only with it.
 * </ul>
 *
 * <p>Thread-safe. Requests enter Ratis one at a time, but do not wait for each other's syncs.
 */
final class MemberRequests {

    private static final Logger LOG = LoggerFactory.getLogger(MemberRequests.class);

    /** How long a request waits for the disk. The leader repeats a request that fails. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Duration LOOK_EVERY = Duration.ofMillis(1);

    private final RaftServer server;
    private final LogTimings metrics;
    private final Duration patience;
    private final ReceivedChunks chunks;
    /** Taken before any lock of Ratis. */
    private final Object entry = new Object();

    /** The newest truncation of the log. Until it is done, Ratis counts the new entries as synced. Guarded by entry. */
    private CompletableFuture<?> truncation = CompletableFuture.completedFuture(null);

    private MemberRequests(RaftServer server, ReceivedChunks chunks, LogTimings metrics, Duration patience) {
        this.chunks = chunks;
        this.patience = patience;
        this.server = server;
        this.metrics = metrics;
    }

    /** The server for the raft port: requests of other members pass this class, and all other calls go straight to Ratis. */
    static RaftServer before(RaftServer server, ReceivedChunks chunks, LogTimings metrics) {
        return before(server, chunks, metrics, PATIENCE);
    }

    static RaftServer before(RaftServer server, ReceivedChunks chunks, LogTimings metrics, Duration patience) {
        MemberRequests requests = new MemberRequests(server, chunks, metrics, patience);
        return (RaftServer) Proxy.newProxyInstance(
                RaftServer.class.getClassLoader(),
                new Class<?>[] {RaftServer.class},
                (proxy, method, arguments) -> switch (arguments == null ? null : arguments[0]) {
                    case AppendEntriesRequestProto request -> requests.append(request);
                    case RequestVoteRequestProto request -> requests.vote(request);
                    case InstallSnapshotRequestProto request -> requests.install(request);
                    case null, default -> requests.pass(method, arguments);
                });
    }

    private @Nullable Object pass(Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(server, arguments);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNullElse(e.getCause(), e);
        }
    }

    private RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        RaftServer.Division member = member(request.getServerRequest());
        synchronized (entry) {
            awaitDisk(member);
            return server.requestVote(request);
        }
    }

    /** Fails unless the disk has the term and the last truncation, which can outlast the request that began it. */
    private void awaitDisk(RaftServer.Division member) throws IOException {
        member.getRaftStorage().getMetadataFile().getMetadata();
        await(member.getRaftLog(), truncation::isDone);
        try {
            truncation.join();
        } catch (CompletionException e) {
            member.getStateMachine().event().notifyLogFailed(e, null);
            throw new IOException("the log could not be truncated", e);
        }
    }

    private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        RaftServer.Division member = member(request.getServerRequest());
        if (request.getEntriesCount() == 0) {
            synchronized (entry) {
                awaitDisk(member);
                return server.appendEntriesAsync(request);
            }
        }
        RaftLog log = member.getRaftLog();
        TermIndex last = TermIndex.valueOf(request.getEntriesList().getLast());
        boolean repeated;
        CompletableFuture<AppendEntriesReplyProto> reply;
        synchronized (entry) {
            awaitDisk(member);
            repeated = request.getEntries(0).getIndex() > log.getLastCommittedIndex() && log.contains(last);
            boolean replaces = !repeated && replacesEntries(request, log);
            // For a repetition Ratis would forget the later changes of members, and reply before the first copy is synced.
            reply = server.appendEntriesAsync(repeated ? heartbeatAfter(last, request) : commitUpTo(last, request));
            if (replaces) {
                truncation = reply;
                awaitDisk(member);
            }
        }
        if (repeated) {
            await(log, () -> log.getFlushIndex() >= last.getIndex() || !log.contains(last));
            reply = reply.thenApply(heartbeat -> replyUpTo(last, heartbeat));
        }
        return reply.thenApply(unchecked -> checked(member, request, unchecked));
    }

    private static boolean replacesEntries(AppendEntriesRequestProto request, RaftLog log) {
        long next = log.getNextIndex();
        return request.getEntriesList().stream()
                .takeWhile(sent -> sent.getIndex() < next)
                .anyMatch(sent -> !log.contains(TermIndex.valueOf(sent)));
    }

    private static AppendEntriesRequestProto heartbeatAfter(TermIndex last, AppendEntriesRequestProto request) {
        return request.toBuilder().clearEntries().setPreviousLog(last.toProto()).build();
    }

    /** For a batch that begins the log, Ratis would also commit the entry after the batch. */
    private static AppendEntriesRequestProto commitUpTo(TermIndex last, AppendEntriesRequestProto request) {
        return request.getLeaderCommit() <= last.getIndex() ? request
                : request.toBuilder().setLeaderCommit(last.getIndex()).build();
    }

    private static AppendEntriesReplyProto replyUpTo(TermIndex last, AppendEntriesReplyProto heartbeat) {
        AppendEntriesReplyProto.Builder reply = heartbeat.toBuilder().setIsHearbeat(false);
        return heartbeat.getResult() == AppendResult.SUCCESS
                ? reply.setMatchIndex(last.getIndex()).setNextIndex(last.getIndex() + 1).build()
                : reply.build();
    }

    /** The reply, or a refusal in place of an acknowledgement that the log does not bear out. */
    private AppendEntriesReplyProto checked(
            RaftServer.Division member, AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
        RaftLog log = member.getRaftLog();
        TermIndex last = TermIndex.valueOf(request.getEntriesList().getLast());
        if (reply.getResult() != AppendResult.SUCCESS) {
            return reply;
        }
        boolean synced = log.getFlushIndex() >= last.getIndex()
                && (log.contains(last) || log.getSnapshotIndex() >= last.getIndex());
        AppendEntriesReplyProto.Builder refusal = reply.toBuilder().setMatchIndex(RaftLog.INVALID_LOG_INDEX);
        // Read after the log: only a later leader can have replaced the entries meanwhile.
        long term = member.getInfo().getCurrentTerm();
        if (term > request.getLeaderTerm()) {
            refusal.setResult(AppendResult.NOT_LEADER).setTerm(term);
        } else if (synced) {
            return reply;
        } else {
            LOG.error(
                    "raft: Ratis acknowledges entry {}, but the log ends with {} and is synced up to {}; the entries are"
                            + " refused, and the leader sends them again. Please report this bug",
                    last, log.getLastEntryTermIndex(), log.getFlushIndex());
            metrics.falseAcknowledgement();
            refusal.setResult(AppendResult.INCONSISTENCY).setNextIndex(log.getLastCommittedIndex() + 1);
        }
        return refusal.setServerReply(reply.getServerReply().toBuilder().setSuccess(false)).build();
    }

    private InstallSnapshotReplyProto install(InstallSnapshotRequestProto request) throws IOException {
        RaftServer.Division member = member(request.getServerRequest());
        RaftLog log = member.getRaftLog();
        SnapshotChunkProto chunk = request.getSnapshotChunk();
        long last = chunk.getTermIndex().getIndex();
        synchronized (entry) {
            awaitDisk(member);
            if (heartbeat(request) != AppendResult.NOT_LEADER) {
                // With a snapshot Ratis drops the writes that still wait for the disk, and never answers their requests.
                await(log, () -> log.getFlushIndex() >= log.getNextIndex() - 1);
            }
            boolean needed = heartbeat(request) == AppendResult.INCONSISTENCY && log.getLastCommittedIndex() < last;
            if (needed && chunk.getRequestIndex() == 0) {
                ReceivedSnapshots.deleteUnfinished(files(member));
            }
            if (!needed || !chunk.getDone()) {
                // Ratis would forget its members for a moment, and then take over those of the request.
                return chunks.install(request.toBuilder().clearLastRaftConfigurationLogEntryProto().build(), server);
            }
            if (log.getNextIndex() > last) {
                // A log that is longer than the snapshot would stay, with entries that were never committed.
                truncation = log.truncate(last);
                awaitDisk(member);
            }
            InstallSnapshotRequestProto whole = withMembersAt(last, request);
            SnapshotMembers.write(files(member), whole.getLastRaftConfigurationLogEntryProto());
            return chunks.install(whole, server);
        }
    }

    /**
     * The leader sends its present members with the index of their entry. Ratis would forget them with the first entries before that
     * index, and a member that knows of no members takes itself for removed.
     */
    private static InstallSnapshotRequestProto withMembersAt(long index, InstallSnapshotRequestProto request) {
        InstallSnapshotRequestProto.Builder changed = request.toBuilder();
        changed.getLastRaftConfigurationLogEntryProtoBuilder().setIndex(index);
        return changed.build();
    }

    /**
     * Gives Ratis a heartbeat in the name of the snapshot's sender. If the log has the snapshot's last entry, that succeeds and
     * commits the log so far; Ratis then reports the snapshot as installed.
     */
    private AppendResult heartbeat(InstallSnapshotRequestProto request) throws IOException {
        TermIndexProto last = request.getSnapshotChunk().getTermIndex();
        return server.appendEntries(AppendEntriesRequestProto.newBuilder()
                .setServerRequest(request.getServerRequest())
                .setLeaderTerm(request.getLeaderTerm())
                .setPreviousLog(last)
                .setLeaderCommit(last.getIndex())
                .setInitializing(true)
                .build()).getResult();
    }

    /** Polls, because Ratis tells nobody of a sync. Only rare requests wait here. */
    private void await(RaftLog log, BooleanSupplier done) throws IOException {
        long begun = System.nanoTime();
        while (!done.getAsBoolean()) {
            if (!log.isOpened() || System.nanoTime() - begun > patience.toNanos()) {
                throw new IOException("the log is closed, or its disk needs more than " + patience.toSeconds() + " s");
            }
            LockSupport.parkNanos(LOOK_EVERY.toNanos());
        }
    }

    private RaftServer.Division member(RaftRpcRequestProto request) throws IOException {
        if (!request.getReplyId().equals(server.getId().toByteString())) {
            throw new IOException("this is not " + request.getReplyId().toStringUtf8() + " but " + server.getId());
        }
        return server.getDivision(RaftGroupId.valueOf(request.getRaftGroupId().getId()));
    }

    private static GroupFiles files(RaftServer.Division member) {
        return new GroupFiles(member.getRaftStorage().getStorageDir().getRoot().toPath());
    }
}
