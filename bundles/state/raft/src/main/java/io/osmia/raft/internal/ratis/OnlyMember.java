package io.osmia.raft.internal.ratis;

import io.osmia.raft.RaftConfig;
import io.osmia.raft.internal.check.GroupFiles;
import io.osmia.raft.internal.disk.PeerName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;

/**
 * Makes one member of several a cluster of its own (rule 8.3.6): appends a configuration to its log that names nobody else,
 * since Ratis goes by the newest one. The entries before it stay, committed or not: any of them may have been acknowledged.
 */
public final class OnlyMember {

    private static final long SEGMENT_BYTES = 4L << 20;

    private OnlyMember() {}

    /** This manager, as the member of a group of one. */
    public static RaftPeer of(RaftConfig config) {
        return RaftPeer.newBuilder()
                .setId(PeerName.of(config.identity()).peerId())
                .setAddress(RaftPort.expected(config.addresses()))
                .setClientAddress(config.addresses().api())
                .build();
    }

    /**
     * Appends the configuration. Ratis must be closed.
     *
     * @param group the group's files
     * @param next index of the next entry
     */
    public static void append(GroupFiles group, RaftPeer self, long term, long next) throws IOException {
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(next)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder().addPeers(self.getRaftPeerProto()))
                .build();
        Path segment =
                group.openSegments().stream().findFirst().orElseGet(() -> group.openSegment(next));
        boolean exists = Files.exists(segment);
        try (SegmentedRaftLogOutputStream out = new SegmentedRaftLogOutputStream(
                segment.toFile(), exists, SEGMENT_BYTES, 0, ByteBuffer.allocateDirect(1 << 16))) {
            out.write(entry);
            out.flush();
        }
        try (FileChannel synced = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            synced.force(true);
        }
    }
}
