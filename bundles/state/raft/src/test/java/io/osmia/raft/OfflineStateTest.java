package io.osmia.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.model.FeatureLevel;
import io.osmia.raft.node.OfflineRecovery;
import io.osmia.raft.node.RaftState;
import io.osmia.raft.node.StateDirectory;
import io.osmia.store.ContentVersion;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.machine.LocalStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Inspection, backup and restore of a state directory while no node runs. */
class OfflineStateTest {

    @TempDir
    private Path stateDir;

    @TempDir
    private Path elsewhere;

    private final MemoryKeys keys = new MemoryKeys();

    private RaftConfig config() {
        return Configs.withKeys(Fixture.config(stateDir, Fixture.LIMITS), keys);
    }

    private Path backup(View view) throws IOException {
        Path file = elsewhere.resolve("backup");
        try (OutputStream out = Files.newOutputStream(file)) {
            Backup.write("cluster1", view, out);
        }
        return file;
    }

    @Test
    @DisplayName("what going on alone would keep is told, and nothing is changed")
    void whatWouldBeKeptIsTold() throws Exception {
        try (Fixture node = Fixture.open(config())) {
            node.createMany("a", 40);
        }
        OfflineState state = OfflineRecovery.inspect(stateDir, keys);
        assertThat(state.identity()).isEqualTo(Fixture.IDENTITY);
        assertThat(state.members()).containsExactly("5eed.node1");
        assertThat(state.storeVersion()).isEqualTo(40);
        assertThat(state.objects().values().stream().mapToInt(Integer::intValue).sum()).isEqualTo(40);
        assertThat(state.consequences()).anyMatch(line -> line.contains("40 objects"));
    }

    @Test
    void theFormatOfABackupIsTheContentVersionOfItsStore() throws Exception {
        try (LocalStore store = new LocalStore(() -> Instant.EPOCH)) {
            assertThat(Files.readAllBytes(backup(store.view()))[7]).isEqualTo((byte) 8);
            store.update(1, ContentVersion::raise);
            Path file = backup(store.view());
            assertThat(Files.readAllBytes(file)[7]).isEqualTo((byte) FeatureLevel.CURRENT);
            assertThat(Backup.open(file, List.of()).version()).isEqualTo(1);
        }
    }

    @Test
    void aDirectoryThatANodeHoldsIsRefused() throws Exception {
        try (Fixture node = Fixture.open(config())) {
            node.create("a");
        }
        try (StateDirectory held = StateDirectory.open(stateDir)) {
            assertThat(held.path()).exists();
            assertThatThrownBy(() -> OfflineRecovery.inspect(stateDir, keys))
                    .hasMessageContaining("in use by another node");
        }
    }

    @Test
    void withoutItsKeysASealedStateIsNotRead() throws Exception {
        try (Fixture node = Fixture.open(config())) {
            node.create("a");
        }
        assertThatThrownBy(() -> OfflineRecovery.inspect(stateDir, new MemoryKeys()))
                .hasMessageContaining("key version 1");
    }

    @Test
    void aBackupComesBackAsAClusterOfOne() throws Exception {
        Path file;
        try (Fixture node = Fixture.open(config())) {
            node.createMany("a", 40);
            file = backup(node.raft.view());
        }
        Path fresh = elsewhere.resolve("fresh");
        Backup restored = Backup.open(file, List.of());
        OfflineRecovery.restore(fresh, restored, "node9", false);
        assertThat(restored.version()).isEqualTo(40);
        RaftConfig again = Configs.withKeys(Configs.alone(
                fresh,
                RaftState.identity(fresh).orElseThrow(),
                "127.0.0.1:4242",
                false,
                () -> Instant.EPOCH,
                Fixture.LIMITS), new MemoryKeys());
        try (Fixture node = Fixture.open(again)) {
            assertThat(node.raft.view().count(Table.NODES)).isEqualTo(40);
            node.createMany("b", 3);
            assertThat(node.raft.view().version()).isEqualTo(43);
        }
        try (Fixture node = Fixture.open(again)) {
            assertThat(node.raft.view().count(Table.NODES)).isEqualTo(43);
        }
        assertThatThrownBy(() -> OfflineRecovery.restore(fresh, restored, "node9", false))
                .hasMessageContaining("already");
    }

    @Test
    void aDamagedOrForeignBackupIsRefused() throws Exception {
        Path file;
        try (Fixture node = Fixture.open(config())) {
            node.createMany("a", 5);
            file = backup(node.raft.view());
        }
        byte[] whole = Files.readAllBytes(file);
        byte[] newer = whole.clone();
        newer[7] = FeatureLevel.CURRENT + 1;
        Files.write(file, newer);
        assertThatThrownBy(() -> Backup.open(file, List.of())).hasMessageContaining("format " + newer[7]);
        byte[] flipped = whole.clone();
        flipped[whole.length / 2] ^= 1;
        Files.write(file, flipped);
        assertThatThrownBy(() -> Backup.open(file, List.of())).hasMessageContaining("checksum");
        Files.write(file, Arrays.copyOf(whole, whole.length - 1));
        assertThatThrownBy(() -> Backup.open(file, List.of())).hasMessageContaining("truncated");
        Files.writeString(file, "something else altogether");
        assertThatThrownBy(() -> Backup.open(file, List.of())).hasMessageContaining("not a backup");
    }
}
