package io.osmia.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import io.osmia.raft.internal.check.GroupFiles;
import io.osmia.raft.internal.check.LogCheck;
import io.osmia.raft.internal.check.Repair;
import io.osmia.raft.internal.check.SegmentBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fails when a new version of Ratis names or writes its files in another way than this module expects. */
class GroupFilesTest {

    @TempDir
    Path stateDir;

    private GroupFiles group;

    @BeforeEach
    void write() throws Exception {
        RaftLimits limits = Fixture.LIMITS.withSnapshotInterval(40).withKeptEntries(60);
        for (String start : List.of("first", "second")) {
            // Each term begins a segment.
            try (Fixture node = Fixture.open(stateDir, limits)) {
                node.createMany(start, 30);
                if (start.equals("second")) {
                    // The snapshot is written in the background, and a closing node does not wait for it.
                    await().atMost(Duration.ofSeconds(20)).until(() -> !Fixture.snapshots(stateDir).isEmpty());
                }
            }
        }
        group = new GroupFiles(Fixture.group(stateDir));
    }

    @Test
    void everyFileOfRatisIsKnown() throws IOException {
        List<Path> known = Stream.of(
                group.segments().stream(),
                group.snapshots().stream().flatMap(snapshot -> Stream.of(
                        snapshot, snapshot.resolveSibling(snapshot.getFileName() + ".md5"))),
                group.snapshotMembers().stream(),
                Stream.of(group.vote(), group.members(), group.group().resolve("in_use.lock")))
                .flatMap(files -> files)
                .sorted()
                .toList();
        try (Stream<Path> files = Files.walk(group.group())) {
            assertThat(files.filter(Files::isRegularFile).sorted()).isEqualTo(known);
        }
        assertThat(group.snapshots()).isNotEmpty();
        assertThat(group.segments()).hasSizeGreaterThan(1).endsWith(group.openSegments().getFirst());
    }

    @Test
    void theMembersOfAnOwnSnapshotAreRestored() throws IOException {
        Files.delete(group.members());

        for (Repair repair : new LogCheck(group.group(), false).run()) {
            repair.apply();
        }

        assertThat(GroupFiles.readMembers(group.members()).orElseThrow().getConfigurationEntry().getPeersList())
                .hasSize(1);
    }

    @Test
    void aSegmentWrittenHereIsThatOfRatisToTheByte() throws IOException {
        for (Path segment : group.segments()) {
            List<LogEntryProto> entries = GroupFiles.entries(segment);
            byte[] own = SegmentBytes.of(entries);

            assertThat(entries.getFirst().getIndex()).isEqualTo(GroupFiles.first(segment));
            // Ratis preallocates unused space after the last record.
            assertThat(Files.readAllBytes(segment)).startsWith(own);
        }
    }

    @Test
    void theFileOfTheMembersIsTheirLogEntry() throws IOException {
        LogEntryProto members = LogEntryProto.parseFrom(Files.readAllBytes(group.members()));

        assertThat(members.getConfigurationEntry().getPeersList()).hasSize(1);
        assertThat(Files.readString(group.vote())).contains("term=" + members.getTerm(), "votedFor=");
    }
}
