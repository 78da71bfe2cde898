package io.osmia.raft;

import static io.osmia.raft.internal.transport.RaftRequests.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.raft.RaftConfig.Start;
import io.osmia.raft.internal.check.GroupFiles;
import io.osmia.raft.internal.check.SnapshotMembers;
import io.osmia.raft.internal.disk.GroupIds;
import io.osmia.raft.internal.disk.PeerName;
import io.osmia.raft.internal.disk.ReachedFile;
import io.osmia.raft.internal.transport.RaftPortClient;
import io.osmia.raft.internal.transport.RaftRequests;
import io.osmia.raft.internal.transport.StalledLog;
import io.osmia.raft.node.RaftNode;
import io.osmia.roles.LogKeys;
import io.osmia.roles.Membership.Member;
import io.osmia.store.machine.StoreMachine;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A real follower behind its raft port, and requests in orders that slow disks and slow messages bring about. */
@Tag("slow")
class FollowerTest {

    private static final String NAME = "n1";
    private static final String FOLLOWER = new PeerName(TestCluster.raftId(NAME), NAME).peerId().toString();

    private final RaftRequests leader = new RaftRequests(
            RaftGroupId.valueOf(GroupIds.of(TestCluster.CLUSTER)), RaftRequests.LEADER, FOLLOWER, 1);
    private final RaftRequests successor = leader.of(RaftRequests.RIVAL, 2);
    private final StalledLog disk = new StalledLog(FOLLOWER);

    @TempDir
    Path directory;

    private TestCluster cluster;
    private RaftNode follower;
    private RaftPortClient port;
    private GroupFiles files;

    @BeforeEach
    void open() throws Exception {
        cluster = new TestCluster(directory, Fixture.LIMITS);
        start(Start.JOIN);
        files = new GroupFiles(Fixture.group(directory.resolve(NAME)));
    }

    private void start(Start how) throws Exception {
        follower = cluster.open(NAME, how).raft;
        port = new RaftPortClient(cluster.ca.manager("leader"), follower.raftAddress());
    }

    @AfterEach
    void close() {
        disk.close();
        port.close();
        cluster.close();
    }

    private void store(AppendEntriesRequestProto.Builder request) {
        disk.close();
        assertThat(port.send(request).join().getResult()).isEqualTo(AppendResult.SUCCESS);
    }

    /** Sends entries to the stalled disk, and returns when the log has taken them. */
    private CompletableFuture<AppendEntriesReplyProto> queue(long first, long last) {
        CompletableFuture<AppendEntriesReplyProto> reply = port.send(leader.append(first, last));
        TestCluster.soon().until(() -> port.send(leader.heartbeat()).join().getNextIndex() > last);
        return reply;
    }

    /** The entries in the files, each as term:index. */
    private List<String> log() throws IOException {
        List<String> entries = new ArrayList<>();
        for (Path segment : files.segments()) {
            GroupFiles.entries(segment).forEach(entry -> entries.add(entry.getTerm() + ":" + entry.getIndex()));
        }
        return entries;
    }

    private static byte[] emptyStore() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new DataOutputStream(bytes).writeInt(LogKeys.NOT_SEALED);
        try (StoreMachine store = new StoreMachine()) {
            store.writeSnapshot(store.committed(), bytes);
        }
        return bytes.toByteArray();
    }

    @Test
    void repetitionsOfABatchAreAcknowledgedWhenAllTheirEntriesAreSynced() throws IOException {
        var first = queue(0, 2);
        var same = port.send(leader.append(0, 2));
        var longer = queue(0, 3);
        assertThat(List.of(first, same, longer)).noneMatch(CompletableFuture::isDone);

        disk.close();

        assertThat(List.of(first.join(), same.join(), longer.join()))
                .allMatch(reply -> reply.getResult() == AppendResult.SUCCESS && !reply.getIsHearbeat())
                .extracting(AppendEntriesReplyProto::getMatchIndex)
                .containsExactly(2L, 2L, 3L);
        assertThat(log()).containsExactly("1:0", "1:1", "1:2", "1:3");
    }

    @Test
    void aVoteCountsTheEntriesThatWaitForTheDisk() {
        queue(0, 1);
        var waiting = queue(2, 3);

        assertThat(port.send(successor.vote(at(1, 1))).getServerReply().getSuccess()).isFalse();
        assertThat(port.send(successor.vote(at(1, 3))).getServerReply().getSuccess()).isTrue();
        disk.close();

        assertThat(waiting.join().getResult()).isEqualTo(AppendResult.NOT_LEADER);
    }

    @Test
    void aRequestForAnotherMemberIsRefused() {
        store(leader.append(0, 0));
        RaftRequests astray = new RaftRequests(leader.group(), RaftRequests.RIVAL, RaftRequests.LEADER, 2);

        assertThatThrownBy(() -> port.send(astray.vote(at(1, 0)))).hasMessageContaining("this is not a.leader");
        assertThatThrownBy(port.send(astray.heartbeat())::join).hasMessageContaining("this is not a.leader");
        assertThat(follower.term()).isEqualTo(1);
    }

    @Test
    void noEntryIsTakenInATermThatCouldNotBeWritten() throws IOException {
        store(leader.append(0, 0));
        Files.createDirectories(files.log().resolve("raft-meta.tmp/obstacle"));

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(port.send(successor.append(1, 1).setPreviousLog(at(1, 0)))::join);
        }

        assertThat(log()).containsExactly("1:0");
        assertThat(files.vote()).content().contains("term=1\n");
    }

    @Test
    void aMemberThatLostItsVoteAndItsMembersDoesNotVoteTwice() throws Exception {
        store(leader.append(0, 1));
        assertThat(port.send(leader.of(RaftRequests.LEADER, 7).vote(at(1, 1))).getServerReply().getSuccess()).isTrue();
        cluster.stop(NAME);
        port.close();
        Files.write(files.vote(), new byte[0]);
        Files.write(files.members(), new byte[0]);

        start(Start.RECOVER);

        assertThat(follower.members()).hasSize(3);
        assertThat(port.send(leader.of(RaftRequests.RIVAL, 7).vote(at(1, 1))).getServerReply().getSuccess()).isFalse();
        assertThat(port.send(leader.of(RaftRequests.RIVAL, follower.term() + 1).vote(at(1, 1))).getServerReply()
                .getSuccess())
                .isTrue();
    }

    @Test
    void aLateRepetitionLeavesALaterChangeOfMembersInForce() {
        store(leader.append(0, 1).addEntries(leader.entry(2, "d.fourth")));

        store(leader.append(0, 1));

        assertThat(follower.members()).extracting(Member::nodeId).contains("fourth");
    }

    @Test
    void aBatchThatBeginsTheLogCommitsNothingAfterItself() {
        store(leader.append(0, 3));

        var reply = port.send(successor.heartbeat().addEntries(leader.entry(0)).setLeaderCommit(3)).join();

        assertThat(reply.getFollowerCommit()).isZero();
    }

    @Test
    void aSnapshotReplacesALongerLogOfAFormerLeader() throws IOException {
        store(leader.append(0, 5));

        assertThat(port.send(successor.snapshot(at(2, 3), emptyStore())).getResult())
                .isEqualTo(InstallSnapshotResult.SUCCESS);
        store(successor.append(4, 4));

        assertThat(log()).containsExactly("2:4");
    }

    @Test
    void aSnapshotOfEntriesThatTheLogHasIsNotInstalled() throws IOException {
        store(leader.append(0, 5));

        assertThat(port.send(leader.snapshot(at(1, 3), emptyStore())).getResult())
                .isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
        store(leader.append(6, 6));

        assertThat(log()).hasSize(7);
    }

    @Test
    void aFormerLeadersSnapshotLeavesTheMembersAlone() throws IOException {
        store(successor.append(0, 0).addEntries(successor.entry(1, "d.fourth")));

        assertThat(port.send(leader.snapshot(at(1, 3), emptyStore())).getResult())
                .isEqualTo(InstallSnapshotResult.NOT_LEADER);

        assertThat(follower.members()).extracting(Member::nodeId).contains("fourth");
    }

    /** Without members Ratis would end at the next election timeout, and the node would delete its log. */
    @Test
    void theMembersThatCameWithASnapshotStayDuringTheCatchUp() throws IOException {
        disk.close();
        port.send(leader.snapshot(at(1, 3), emptyStore()).setLastRaftConfigurationLogEntryProto(leader.entry(7)));

        store(leader.heartbeat().setPreviousLog(at(1, 3)).addEntries(
                LogEntryProto.newBuilder().setTerm(1).setIndex(4)
                        .setMetadataEntry(MetadataProto.getDefaultInstance())));

        assertThat(follower.members()).extracting(Member::nodeId).containsExactlyInAnyOrder("leader", "rival", NAME);
    }

    @Test
    void aTransferThatWasBrokenOffLeavesNoTrace() throws IOException {
        store(leader.append(0, 0));
        InstallSnapshotRequestProto.Builder part = leader.snapshot(at(1, 3), emptyStore())
                .setLastRaftConfigurationLogEntryProto(leader.entry(2, "d.fourth"));
        part.getSnapshotChunkBuilder().setDone(false).getFileChunksBuilder(0).setDone(false);
        port.send(part);
        assertThat(files.incoming()).isNotEmptyDirectory();
        assertThat(follower.members()).hasSize(3);

        port.send(leader.snapshot(at(1, 5), emptyStore()));

        assertThat(files.incoming()).isEmptyDirectory();
        assertThat(files.snapshots()).containsExactly(files.snapshot(1, 5));
    }

    @ParameterizedTest
    @CsvSource({"1, 9", "2, 1"})
    void afterAKillBetweenASnapshotAndThePurgeTheLogGoesOnBehindTheSnapshot(long term, long index) throws Exception {
        store(leader.append(0, 2));
        store(successor.heartbeat());
        cluster.stop(NAME);
        port.close();
        Path snapshot = Files.write(files.snapshot(term, index), emptyStore());
        MD5FileUtil.computeAndSaveMd5ForFile(snapshot.toFile());

        start(Start.RECOVER);
        store(successor.append(index + 1, index + 1).setPreviousLog(at(term, index)));

        assertThat(log()).containsExactly("2:" + (index + 1));
    }

    private void stopWithASnapshotBesideTheOldLog() throws Exception {
        store(leader.append(0, 2));
        byte[] purged = Files.readAllBytes(files.openSegment(0));
        port.send(leader.snapshot(at(1, 9), emptyStore())
                .setLastRaftConfigurationLogEntryProto(leader.entry(5, "d.fourth")));
        cluster.stop(NAME);
        port.close();
        Files.write(files.openSegment(0), purged);
        Files.write(files.members(), leader.entry(0).toByteArray());
    }

    /** With the members of its first entry, a founder would lead a second cluster by itself. */
    @Test
    void aKillRightAfterASnapshotLeavesTheMembersOfTheSnapshot() throws Exception {
        stopWithASnapshotBesideTheOldLog();

        start(Start.RECOVER);

        assertThat(follower.members()).extracting(Member::nodeId).contains("fourth");
    }

    @Test
    void anInterruptedSnapshotLeavesTheMembersOfTheFormerOne() throws Exception {
        stopWithASnapshotBesideTheOldLog();
        SnapshotMembers.write(files, leader.entry(12, "e.fifth"));

        start(Start.RECOVER);

        assertThat(follower.members()).extracting(Member::nodeId).contains("fourth").doesNotContain("fifth");
    }

    @Test
    void aKillRightBeforeASnapshotLeavesTheMembersOfTheLog() throws Exception {
        stopWithASnapshotBesideTheOldLog();
        Files.delete(files.snapshot(1, 9));
        ReachedFile.of(directory.resolve(NAME)).write(2);

        start(Start.RECOVER);

        assertThat(follower.members()).extracting(Member::nodeId).containsExactlyInAnyOrder("leader", "rival", NAME);
    }

    @Test
    void segmentsThatAPowerCutBringsBackBeforeASnapshotAreDeleted() throws Exception {
        store(leader.append(0, 2));
        byte[] purged = Files.readAllBytes(files.openSegment(0));
        port.send(leader.snapshot(at(1, 9), emptyStore()));
        store(leader.append(10, 10));
        cluster.stop(NAME);
        port.close();
        Files.write(files.openSegment(0), purged);

        start(Start.RECOVER);

        assertThat(log()).containsExactly("1:10");
    }

    /** Ratis shortens a segment and renames it; a crash can keep either step alone. */
    @ParameterizedTest
    @ValueSource(strings = {"log_0-1", "log_0-7"})
    void aHalfShortenedSegmentOpens(String name) throws Exception {
        store(leader.append(0, 3));
        cluster.stop(NAME);
        port.close();
        Files.move(files.openSegment(0), files.log().resolve(name));

        start(Start.RECOVER);
        store(successor.append(2, 2).setPreviousLog(at(1, 1)));

        assertThat(log()).containsExactly("1:0", "1:1", "2:2");
    }
}
