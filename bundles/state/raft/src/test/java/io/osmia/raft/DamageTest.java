package io.osmia.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import io.osmia.raft.node.OfflineRecovery;
import io.osmia.raft.node.RaftNode;
import io.osmia.raft.node.RaftState;
import io.osmia.store.Table;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With damaged or foreign files on disk the node does not start, names the file and the cause, and changes nothing. */
@Tag("slow")
class DamageTest {

    private static final RaftLimits LIMITS =
            Fixture.LIMITS.withSnapshotInterval(60).withKeptEntries(0);

    @TempDir
    static Path whole;

    @TempDir
    Path stateDir;

    /** Writes 120 nodes in three terms, which gives at least three log segments and a snapshot. */
    @BeforeAll
    static void fill() throws Exception {
        try (Fixture node = Fixture.open(whole)) {
            node.createMany("r0-", 40);
        }
        try (Fixture node = Fixture.open(whole, LIMITS)) {
            node.createMany("r1-", 40);
            awaitSnapshot();
        }
        try (Fixture node = Fixture.open(whole)) {
            node.createMany("r2-", 40);
        }
        assertThat(Fixture.snapshots(whole)).hasSize(1);
        assertThat(Fixture.segments(whole)).hasSizeGreaterThan(1);
    }

    /** Waits until the snapshot is written and the log before it purged: closing would interrupt either. */
    private static void awaitSnapshot() {
        await().atMost(Duration.ofSeconds(20))
                .until(() -> Fixture.firstIndex(Fixture.segments(whole).getFirst()) > 0);
    }

    @BeforeEach
    void copy() throws IOException {
        try (Stream<Path> files = Files.walk(whole)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = stateDir.resolve(whole.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
    }

    private Path openSegment() throws IOException {
        return Fixture.segments(stateDir).getLast();
    }

    private static void flip(Path file, long at) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(at);
            int before = bytes.read();
            bytes.seek(at);
            bytes.write(before ^ 4);
        }
    }

    private static Map<String, String> contents(Path directory) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(directory.relativize(file).toString(), HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    private void assertRefused(Path file, String why) throws IOException {
        assertRefused(Fixture.config(stateDir, Fixture.LIMITS), file, why);
    }

    private void assertRefused(RaftConfig config, Path file, String why) throws IOException {
        Map<String, String> before = contents(stateDir);
        assertThatThrownBy(() -> RaftNode.open(config))
                .isInstanceOf(StateException.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining(why);
        assertThat(contents(stateDir)).isEqualTo(before);
    }

    private void deleteGroup() throws IOException {
        try (Stream<Path> files = Files.walk(Fixture.group(stateDir))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.delete(file);
            }
        }
    }

    @Test
    void aFoundingThatACrashCutShortGoesOn() throws Exception {
        deleteGroup();
        Files.delete(stateDir.resolve("raft/reached"));
        Files.writeString(Fixture.group(stateDir).resolve("current").resolve("raft-meta.tmp"), "term=");

        try (Fixture node = Fixture.open(stateDir)) {
            node.create("first");
        }
        try (Fixture node = Fixture.open(stateDir)) {
            assertThat(node.raft.view().count(Table.NODES)).isEqualTo(1);
        }
    }

    @Test
    void whatIsWholeOpens() throws Exception {
        try (Fixture node = Fixture.open(stateDir)) {
            assertThat(node.raft.view().count(Table.NODES)).isEqualTo(120);
        }
    }

    @Test
    void aFlippedBitInTheMiddle() throws IOException {
        flip(openSegment(), Files.size(openSegment()) / 2);
        assertRefused(openSegment(), "is damaged");
    }

    @Test
    void aFlippedBitInTheLastRecord() throws IOException {
        flip(openSegment(), Files.size(openSegment()) - 20);
        assertRefused(openSegment(), "is damaged");
    }

    @Test
    void aFlippedBitInAClosedSegment() throws IOException {
        Path closed = Fixture.segments(stateDir).getFirst();
        flip(closed, Files.size(closed) / 2);
        assertRefused(closed, "is damaged");
    }

    @Test
    void aTornLastRecordIsCutOffAndNothingElse() throws Exception {
        Path segment = openSegment();
        try (RandomAccessFile bytes = new RandomAccessFile(segment.toFile(), "rw")) {
            bytes.setLength(bytes.length() - 30);
        }
        // This file names the last entry as applied, but a real crash never applies a half-written entry.
        Files.delete(stateDir.resolve("raft/reached"));
        try (Fixture node = Fixture.open(stateDir)) {
            assertThat(node.raft.view().count(Table.NODES)).isEqualTo(119);
            node.create("after");
        }
        try (Fixture node = Fixture.open(stateDir)) {
            assertThat(node.raft.view().count(Table.NODES)).isEqualTo(120);
        }
    }

    @Test
    void aSegmentThatIsMissing() throws IOException {
        Path first = Fixture.segments(stateDir).getFirst();
        Files.delete(first);
        assertRefused(first.getParent(), "are missing");
    }

    /** As after an incomplete copy. Ratis would begin an empty log, and the node would found a new cluster. */
    @Test
    void aLogThatIsMissing() throws IOException {
        deleteGroup();
        Path log = Fixture.group(stateDir).resolve("current");
        assertRefused(log, "the raft log is missing");
        assertRefused(log, "osmia cluster restore");
        assertRefused(forced(), log, "the raft log is missing");
    }

    @Test
    void aLogThatIsMissingAndNothingSaysHowFarItWent() throws IOException {
        deleteGroup();
        Files.delete(stateDir.resolve("raft/reached"));
        RaftConfig config =
                Configs.alone(stateDir, Fixture.IDENTITY, "a:1", false, () -> Instant.EPOCH, RaftLimits.DEFAULT);
        assertRefused(config, Fixture.group(stateDir).resolve("current"), "the raft log is missing");
    }

    @Test
    void theLastSegmentIsMissing() throws IOException {
        Files.delete(openSegment());
        assertRefused(openSegment().getParent(), "are missing");
        assertRefused(openSegment().getParent(), "--force-new-cluster");
    }

    /**
     * The last segment begins with the list of members, which another file holds too. So the loss of the segment is
     * noticed even without the file {@code raft/reached}.
     */
    @Test
    void theLastSegmentOfAManagerThatWasKilledIsMissing() throws IOException {
        Files.delete(stateDir.resolve("raft/reached"));
        Files.delete(openSegment());
        assertRefused(openSegment().getParent(), "are missing");
    }

    @Test
    void aForcedClusterGoesOnWithoutTheLastSegment() throws Exception {
        Files.delete(openSegment());
        try (Fixture node = Fixture.open(forced())) {
            assertThat(node.raft.view().count(Table.NODES)).isEqualTo(80);
            node.create("after");
        }
        try (Fixture node = Fixture.open(stateDir)) {
            assertThat(node.raft.view().count(Table.NODES)).isEqualTo(81);
        }
    }

    private RaftConfig forced() {
        return Configs.withStart(Fixture.config(stateDir, Fixture.LIMITS), RaftConfig.Start.FORCE_NEW);
    }

    @Test
    void aDamagedSnapshot() throws IOException {
        Path snapshot = Fixture.snapshots(stateDir).getFirst();
        flip(snapshot, Files.size(snapshot) / 2);
        assertRefused(snapshot, "does not match its checksum");
    }

    @Test
    void aSnapshotWithoutItsChecksum() throws IOException {
        Path snapshot = Fixture.snapshots(stateDir).getFirst();
        Files.delete(snapshot.resolveSibling(snapshot.getFileName() + ".md5"));
        assertRefused(snapshot, "has no checksum");
    }

    @Test
    void aMissingVote() throws IOException {
        Path meta = Fixture.group(stateDir).resolve("current/raft-meta");
        Files.delete(meta);
        assertRefused(meta, "is missing");
    }

    @Test
    void aDamagedVote() throws IOException {
        Path meta = Fixture.group(stateDir).resolve("current/raft-meta");
        Files.writeString(meta, "garbage");
        assertRefused(meta, "is damaged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft-meta", "raft-meta.conf"})
    void aFileThatAFullDiskHasEmptiedIsRepaired(String name) throws Exception {
        Path file = Files.write(Fixture.group(stateDir).resolve("current").resolve(name), new byte[0]);

        assertThat(OfflineRecovery.inspect(stateDir, null).members()).hasSize(1);
        assertThat(OfflineRecovery.mend(stateDir, null, true)).singleElement().asString().startsWith(file + ":");
        assertThat(file).isEmptyFile();
        assertThat(OfflineRecovery.mend(stateDir, null, false)).hasSize(1);
        assertThat(OfflineRecovery.mend(stateDir, null, false)).isEmpty();

        Files.write(file, new byte[0]);
        try (Fixture node = Fixture.open(stateDir)) {
            assertThat(node.raft.view().count(Table.NODES)).isEqualTo(120);
        }
    }

    @Test
    void damagedMembers() throws IOException {
        Path members = Fixture.group(stateDir).resolve("current/raft-meta.conf");
        Files.writeString(members, "garbage");
        assertRefused(members, "is damaged");
    }

    @Test
    void theStateOfAnotherCluster() throws IOException {
        RaftIdentity other = new RaftIdentity("cluster2", 0x5eed, "node1");
        RaftConfig config = Configs.alone(stateDir, other, "a:1", true, () -> Instant.EPOCH, RaftLimits.DEFAULT);
        assertRefused(
                config,
                stateDir.resolve("raft/member"),
                "the raft state is of cluster cluster1, the certificate of this node is of cluster cluster2");
    }

    @Test
    void theStateOfAnotherNode() throws IOException {
        RaftIdentity other = new RaftIdentity("cluster1", 0x5eed, "node2");
        RaftConfig config = Configs.alone(stateDir, other, "a:1", true, () -> Instant.EPOCH, RaftLimits.DEFAULT);
        assertRefused(config, stateDir.resolve("raft/member"), "is of node node1, the certificate is of node node2");
    }

    @Test
    void aLogThatNobodyOwns() throws IOException {
        Path member = stateDir.resolve("raft/member");
        Files.delete(member);
        assertRefused(member, "is missing");
    }

    @Test
    void aManagerWhoseRaftStateIsGone(@TempDir Path empty) {
        RaftConfig config =
                Configs.alone(empty, Fixture.IDENTITY, "a:1", false, () -> Instant.EPOCH, RaftLimits.DEFAULT);
        assertThatThrownBy(() -> RaftNode.open(config))
                .isInstanceOf(StateException.class)
                .hasMessageContaining("holds no raft state, but node node1 is a manager already");
        assertThat(empty).isEmptyDirectory();
    }

    @Test
    void aRemovalThatWasInterruptedIsFinished() throws IOException {
        RaftState.finishWipe(stateDir);
        assertThat(RaftState.identity(stateDir)).as("none was begun").isPresent();

        Files.createFile(stateDir.resolve("raft/leaving"));
        RaftState.finishWipe(stateDir);
        assertThat(stateDir.resolve("raft")).doesNotExist();
    }

    @Test
    void whoseStateItIsCanBeAsked(@TempDir Path empty) {
        assertThat(RaftState.identity(stateDir)).contains(Fixture.IDENTITY);
        assertThat(RaftState.identity(empty)).isEmpty();
    }
}
