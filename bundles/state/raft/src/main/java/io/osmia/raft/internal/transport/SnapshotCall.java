package io.osmia.raft.internal.transport;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusException;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;

/** One stream of chunks to a follower, whose replies come in the same order. For one thread. */
final class SnapshotCall implements AutoCloseable {

    private final BlockingQueue<StatusOr<InstallSnapshotReplyProto>> replies = new LinkedBlockingQueue<>();
    private final ClientCall<InstallSnapshotRequestProto, InstallSnapshotReplyProto> call;
    private int unanswered;

    SnapshotCall(ManagedChannel channel) {
        call = channel.newCall(RaftServerProtocolServiceGrpc.getInstallSnapshotMethod(), CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<>() {
            @Override
            public void onMessage(InstallSnapshotReplyProto reply) {
                replies.add(StatusOr.fromValue(reply));
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                replies.add(StatusOr.fromStatus(status.isOk() ? Status.ABORTED : status));
            }
        }, new Metadata());
        call.request(Integer.MAX_VALUE);
    }

    /** Does not wait. */
    void send(InstallSnapshotRequestProto chunk) {
        unanswered++;
        call.sendMessage(chunk);
    }

    InstallSnapshotReplyProto receive(Duration timeout) throws StatusException, InterruptedException {
        StatusOr<InstallSnapshotReplyProto> reply = replies.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
        if (reply == null) {
            throw Status.DEADLINE_EXCEEDED.asException();
        }
        if (!reply.hasValue()) {
            throw reply.getStatus().asException();
        }
        unanswered--;
        return reply.getValue();
    }

    /** The follower logs a warning for a cancelled call, so a finished one is completed. */
    @Override
    public void close() {
        if (unanswered == 0) {
            call.halfClose();
        } else {
            call.cancel("the transfer has ended", null);
        }
    }
}
