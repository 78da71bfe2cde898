package io.osmia.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.StoreAction;
import io.osmia.wire.swarmkit.StoreActionKind;
import io.osmia.wire.swarmkit.StoreSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SwarmTest {

    private static final Cluster CLUSTER = Cluster.newBuilder().setId("c").build();

    @TempDir
    private Path dir;

    private ManagerDirectory manager;

    @BeforeEach
    void aClusterWithTheSecretA() throws IOException {
        manager = new ManagerDirectory(dir.resolve("swarm"));
        manager.entry(1,
                StoreAction.newBuilder().setAction(StoreActionKind.STORE_ACTION_CREATE).setCluster(CLUSTER).build());
        committed(2, "a");
    }

    @Test
    void onlyCommittedEntriesOfTheLastLeaderCount() throws IOException {
        manager.entry(3, create("replaced"));
        manager.entry(4, create("dropped"));
        committed(3, "b");
        manager.entry(4, create("a").toBuilder().setAction(StoreActionKind.STORE_ACTION_REMOVE).build());
        manager.commit(4);
        manager.entry(5, create("uncommitted"));

        assertThat(secrets()).containsExactly("b");
        assertThat(read().warnings()).singleElement().asString().contains("not marked as committed");
    }

    @Test
    void aSnapshotReplacesTheDeletedSegments() throws IOException {
        manager.nextSegment();
        Path snapshot = manager.snapshot(2, store("a"));
        committed(3, "b");
        Files.delete(manager.segment(0));
        assertThat(secrets()).containsExactly("a", "b");

        Files.write(snapshot, Arrays.copyOf(Files.readAllBytes(snapshot), 40));
        isRefused(".snap is damaged, and the log does not have its content");
        Files.delete(snapshot);
        isRefused("the log lacks entry 1 of 3");
    }

    @Test
    void theLogReplacesADamagedSnapshot() throws IOException {
        Files.write(manager.snapshot(2, store("a")), new byte[0]);

        assertThat(secrets()).containsExactly("a");
        assertThat(read().warnings()).singleElement().asString().contains(".snap is damaged");
    }

    @Test
    void aLogThatIsOlderThanTheSnapshotIsRefused() throws IOException {
        byte[] older = Files.readAllBytes(manager.segment(0));
        manager.snapshot(9, store("a"));
        Files.write(manager.segment(0), older);

        isRefused("the log ends at entry 2, before the snapshot at entry 9");
    }

    @Test
    void aMissingSegmentIsNoticedInEveryPosition() throws IOException {
        manager.nextSegment();
        committed(3, "b");
        manager.nextSegment();
        committed(4, "c");
        assertThat(secrets()).containsExactly("a", "b", "c");

        for (int segment = 0; segment < 3; segment++) {
            Path aside = Files.move(manager.segment(segment), dir.resolve("aside"));
            isRefused("copy the whole directory again");
            Files.move(aside, manager.segment(segment));
        }
    }

    @Test
    void aLogThatIsCutOffAtAnyByteIsRefused() throws IOException {
        for (long length = manager.end(); length >= 0; length--) {
            manager.resize(0, length);
            isRefused(".wal is cut off");
        }
    }

    @Test
    void noFlippedBitChangesTheStateSilently() throws IOException {
        committed(3, "b");
        StoreSnapshot expected = read().objects();
        byte[] log = Files.readAllBytes(manager.segment(0));
        for (int bit = 0; bit < manager.end() * Byte.SIZE; bit++) {
            byte[] damaged = log.clone();
            damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            Files.write(manager.segment(0), damaged);
            try {
                Swarm swarm = read();
                assertThat(swarm.objects().equals(expected) || !swarm.warnings().isEmpty()).as("bit %d", bit).isTrue();
            } catch (UnreadableSwarmException refused) {
                assertThat(refused).hasMessageContaining("copy the whole directory again");
            }
        }
    }

    @Test
    void aRecordThatWasBeingWrittenIsSkipped() throws IOException {
        int start = (int) manager.end();
        manager.entry(3, create("torn"));
        byte[] log = Files.readAllBytes(manager.segment(0));
        for (int written = (int) manager.end() - Long.BYTES; written > start; written -= Long.BYTES) {
            Arrays.fill(log, written, log.length, (byte) 0);
            Files.write(manager.segment(0), log);

            assertThat(secrets()).containsExactly("a");
            assertThat(read().warnings()).singleElement().asString().contains("was still being written");
        }
    }

    @Test
    void zerosBeforeLaterRecordsAreDamage() throws IOException {
        int start = (int) manager.end();
        committed(3, "b");
        byte[] log = Files.readAllBytes(manager.segment(0));
        Arrays.fill(log, start, start + 64, (byte) 0);
        Files.write(manager.segment(0), log);

        isRefused(".wal is damaged at byte " + start);
    }

    @Test
    void thePendingKeyOfARotationIsTriedToo() throws IOException {
        String other = ManagerDirectory.header("raft-dek", new byte[32]);
        manager.keyFile(other);
        isRefused("does not decrypt log entry 1");

        manager.keyFile(other + ManagerDirectory.header("raft-dek-pending", ManagerDirectory.KEY));
        assertThat(secrets()).containsExactly("a");
    }

    @Test
    void otherDirectoriesAreExplained() throws IOException {
        Files.delete(manager.segment(0));
        isRefused("has no raft log");
        manager.keyFile("raft-dek: !\n");
        isRefused("swarm-node.key is damaged");
        manager.keyFile("");
        isRefused("belongs to a worker");
        Files.delete(dir.resolve("swarm/certificates/swarm-node.key"));
        isRefused("swarm-node.key is missing");
    }

    private void committed(long index, String secret) throws IOException {
        manager.entry(index, create(secret));
        manager.commit(index);
    }

    private static StoreAction create(String secret) {
        return StoreAction.newBuilder()
                .setAction(StoreActionKind.STORE_ACTION_CREATE)
                .setSecret(Secret.newBuilder().setId(secret))
                .build();
    }

    private static StoreSnapshot store(String secret) {
        return StoreSnapshot.newBuilder().addClusters(CLUSTER).addSecrets(create(secret).getSecret()).build();
    }

    private Swarm read() throws IOException {
        return Swarm.read(dir, null);
    }

    private List<String> secrets() throws IOException {
        return read().objects().getSecretsList().stream().map(Secret::getId).toList();
    }

    private void isRefused(String message) {
        assertThatThrownBy(this::read).isInstanceOf(UnreadableSwarmException.class).hasMessageContaining(message);
    }
}
