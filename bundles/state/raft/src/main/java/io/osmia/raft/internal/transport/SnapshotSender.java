package io.osmia.raft.internal.transport;

import io.osmia.roles.Membership;
import io.osmia.roles.loops.RunningTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.StringValue;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.StatusException;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Sends the leader's snapshot to one follower, from the chunk that it lacks (rule 8.4.11). Ratis's own sender begins anew after each
 * failure, and keeps all chunks in memory until their timeout.
 */
final class SnapshotSender {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);

    /** Limit for the chunks without a reply; together they fill gRPC's flow control window twice. */
    private static final int WINDOW = 32;

    /** Limit for the time without any reply. It includes the follower's sync and reading of the whole snapshot. */
    private static final Duration NO_PROGRESS = Duration.ofMinutes(2);

    private static final Duration QUESTION = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final LogAppender appender;
    private volatile Membership.@Nullable CatchUp progress;

    SnapshotSender(LogAppender appender) {
        this.appender = appender;
    }

    /** Present from the first reply of an attempt until its end. Thread-safe. */
    Optional<Membership.CatchUp> progress() {
        return Optional.ofNullable(progress);
    }

    /** Makes one attempt on the appender's thread, and pauses after a failure. */
    void send(SnapshotInfo snapshot) throws InterruptedException {
        try {
            ManagedChannel channel = RatisChannels.to(appender.getFollower().getPeer(), appender.getServerRpc());
            channel.resetConnectBackoff();
            send(snapshot, channel);
        } catch (IOException | StatusException | IllegalStateException e) {
            // Ratis throws IllegalStateException for a file that a newer snapshot has replaced.
            LOG.atLevel(progress == null ? Level.DEBUG : Level.INFO).log(
                    "raft: the transfer of the snapshot to {} has broken off, and is tried again: {}",
                    appender.getFollowerId(), e.toString());
            Thread.sleep(PAUSE);
        } finally {
            progress = null;
        }
    }

    private void send(SnapshotInfo snapshot, ManagedChannel channel)
            throws IOException, StatusException, InterruptedException {
        String id = transferId(snapshot);
        long first = nextChunk(id, channel);
        Iterator<InstallSnapshotRequestProto> chunks = appender.newInstallSnapshotRequests(id, snapshot).iterator();
        try (SnapshotCall call = new SnapshotCall(channel)) {
            for (long index = 0; index < first && chunks.hasNext(); index++) {
                chunks.next();
            }
            exchange(chunks, call);
        } finally {
            chunks.forEachRemaining(_ -> {}); // Ratis closes the file only at its end
        }
    }

    /** Equal ids mean equal bytes. Each manager seals its snapshot with other nonces. */
    private String transferId(SnapshotInfo snapshot) {
        String name = appender.getServer().getId() + " " + snapshot.getTermIndex() + " "
                + snapshot.getFiles().getFirst().getFileDigest();
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private static long nextChunk(String transfer, ManagedChannel channel) throws StatusException {
        try {
            return ClientCalls.blockingUnaryCall(channel, MemberCalls.NEXT_CHUNK,
                    CallOptions.DEFAULT.withDeadlineAfter(RunningTime.stretch(QUESTION)), StringValue.of(transfer))
                    .getValue();
        } catch (StatusRuntimeException e) {
            throw e.getStatus().asException();
        }
    }

    private void exchange(Iterator<InstallSnapshotRequestProto> chunks, SnapshotCall call)
            throws IOException, StatusException, InterruptedException {
        Queue<SnapshotChunkProto> unanswered = new ArrayDeque<>();
        boolean needed = true;
        while (needed) {
            while (unanswered.size() < WINDOW && chunks.hasNext()) {
                InstallSnapshotRequestProto request = chunks.next();
                if (!appender.isRunning()) {
                    return; // the request has the present term, which may be that of another leader
                }
                call.send(request);
                unanswered.add(request.getSnapshotChunk());
            }
            needed = takeReply(call.receive(NO_PROGRESS), unanswered.remove());
        }
    }

    /** Returns whether the follower needs further chunks. */
    private boolean takeReply(InstallSnapshotReplyProto reply, SnapshotChunkProto chunk) throws IOException {
        FollowerInfo follower = appender.getFollower();
        follower.updateLastRpcResponseTime();
        InstallSnapshotResult result = reply.getResult();
        if (result == InstallSnapshotResult.NOT_LEADER) {
            appender.onFollowerTerm(reply.getTerm());
        }
        if (result != InstallSnapshotResult.SUCCESS && result != InstallSnapshotResult.ALREADY_INSTALLED) {
            throw new IOException("the follower answers " + result);
        }
        if (chunk.getDone() || result == InstallSnapshotResult.ALREADY_INSTALLED) {
            follower.setSnapshotIndex(chunk.getTermIndex().getIndex());
            follower.setAttemptedToInstallSnapshot();
            return false;
        }
        FileChunkProto part = chunk.getFileChunks(0);
        progress = new Membership.CatchUp.Snapshot(part.getOffset() + part.getData().size(), chunk.getTotalSize());
        return true;
    }
}
