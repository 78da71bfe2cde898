package io.osmia.raft.internal.transport;

import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;

/**
 * Makes the requests of one member to another. Every entry is a list of members, which needs no store.
 *
 * @param term the sender's term
 */
public record RaftRequests(RaftGroupId group, String from, String to, long term) {

    public static final String LEADER = "a.leader";
    public static final String RIVAL = "b.rival";

    public RaftRequests of(String sender, long itsTerm) {
        return new RaftRequests(group, sender, to, itsTerm);
    }

    /** An entry of the sender's term that names the leader, its rival, the receiver and these others. */
    public LogEntryProto entry(long index, String... others) {
        RaftConfigurationProto.Builder members = RaftConfigurationProto.newBuilder();
        Stream.concat(Stream.of(LEADER, RIVAL, to), Stream.of(others)).forEach(id -> members.addPeers(
                RaftPeer.newBuilder().setId(id).setAddress("127.0.0.1:1").build().getRaftPeerProto()));
        return LogEntryProto.newBuilder().setTerm(term).setIndex(index).setConfigurationEntry(members).build();
    }

    public AppendEntriesRequestProto.Builder heartbeat() {
        return AppendEntriesRequestProto.newBuilder().setServerRequest(header()).setLeaderTerm(term)
                .setLeaderCommit(-1);
    }

    /** The entries between two indexes, both included, after an entry of the same term. */
    public AppendEntriesRequestProto.Builder append(long first, long last) {
        AppendEntriesRequestProto.Builder request = heartbeat();
        LongStream.rangeClosed(first, last).forEach(index -> request.addEntries(entry(index)));
        return first == 0 ? request : request.setPreviousLog(at(term, first - 1));
    }

    public RequestVoteRequestProto vote(TermIndexProto lastEntry) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(header())
                .setCandidateTerm(term)
                .setCandidateLastEntry(lastEntry)
                .build();
    }

    /** A snapshot in one chunk. */
    public InstallSnapshotRequestProto.Builder snapshot(TermIndexProto last, byte[] content) {
        FileChunkProto.Builder file = FileChunkProto.newBuilder()
                .setFilename("sm/snapshot." + last.getTerm() + "_" + last.getIndex())
                .setData(ByteString.copyFrom(content))
                .setFileDigest(ByteString.copyFrom(MD5FileUtil.newMD5().digest(content)))
                .setDone(true);
        return InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(term)
                .setLastRaftConfigurationLogEntryProto(entry(0))
                .setSnapshotChunk(SnapshotChunkProto.newBuilder()
                        .setRequestId(UUID.randomUUID().toString())
                        .setTermIndex(last)
                        .addFileChunks(file)
                        .setDone(true));
    }

    public static TermIndexProto at(long term, long index) {
        return TermIndexProto.newBuilder().setTerm(term).setIndex(index).build();
    }

    private RaftRpcRequestProto header() {
        return RaftRpcRequestProto.newBuilder()
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString()))
                .setRequestorId(ByteString.copyFromUtf8(from))
                .setReplyId(ByteString.copyFromUtf8(to))
                .build();
    }
}
