package io.osmia.raft.internal.transport;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/** Remembers how much of a snapshot Ratis has written, so that the leader can continue a broken transfer (rule 8.4.11). */
final class ReceivedChunks {

    private record Position(String transfer, int next) {}

    private volatile @Nullable Position position;

    /** The index of the chunk that the transfer needs next. Thread-safe. */
    long next(String transfer) {
        return position instanceof Position at && at.transfer().equals(transfer) ? at.next() : 0;
    }

    /** Passes a chunk to Ratis. Call it for one chunk at a time. */
    InstallSnapshotReplyProto install(InstallSnapshotRequestProto request, RaftServer server) throws IOException {
        SnapshotChunkProto chunk = request.getSnapshotChunk();
        if (chunk.getRequestIndex() == 0 || chunk.getRequestIndex() == next(chunk.getRequestId())) {
            // After a failed write, Ratis's checksum has data that its file lacks.
            position = null;
        }
        InstallSnapshotReplyProto reply = server.installSnapshot(request);
        if (reply.getResult() == InstallSnapshotResult.SUCCESS && !chunk.getDone()) {
            position = new Position(chunk.getRequestId(), chunk.getRequestIndex() + 1);
        }
        return reply;
    }
}
