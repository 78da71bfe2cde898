package io.osmia.backups.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.protobuf.ByteString;
import io.osmia.model.AgeKey;
import io.osmia.model.BackupFile;
import io.osmia.raft.Backup;
import io.osmia.roles.Credentials;
import io.osmia.settings.BackupSettings;
import io.osmia.store.BackupOrigin;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ManagerBackups;
import io.osmia.wire.osmia.StoredBackup;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalBackupsTest {

    private static final byte[] UNLOCK_KEY = new byte[32];

    @TempDir
    Path dir;

    private Instant now = Instant.parse("2030-01-01T12:00:00Z");
    private final LocalStore store = new LocalStore(() -> now);
    private LocalBackups backups;

    @BeforeEach
    void found() throws IOException {
        Files.createDirectory(dir.resolve("certificates"));
        store.update(1, tx -> tx.create(Table.CLUSTERS,
                Cluster.newBuilder().setId("c").setSpec(ClusterSpec.getDefaultInstance()).build()));
        backups = new LocalBackups(dir, "c", store, () -> Optional.of(() -> 1), () -> now);
    }

    private ManagerBackups after(Duration time) throws InterruptedException {
        now = now.plus(time);
        backups.write(false);
        backups.copy(false);
        return backups.status().build();
    }

    private void lock(Map<String, String> labels) {
        Cluster.Builder cluster = store.view().find(Table.CLUSTERS, By.ALL).getFirst().toBuilder();
        cluster.addUnlockKeysBuilder().setSubsystem(Credentials.MANAGER_NAME).setKey(ByteString.copyFrom(UNLOCK_KEY));
        cluster.getSpecBuilder().getEncryptionConfigBuilder().setAutoLockManagers(true);
        cluster.getSpecBuilder().getAnnotationsBuilder().putAllLabels(labels);
        store.update(1, tx -> tx.update(Table.CLUSTERS, cluster.build()));
    }

    @Test
    void byDefaultThereIsOneBackupADayAndSevenStay() throws Exception {
        assertThat(after(Duration.ofMinutes(1)).getBackupsList()).isEmpty();
        assertThat(after(Duration.ofMinutes(5)).getBackupsList()).hasSize(1);
        assertThat(after(Duration.ofHours(11)).getBackupsList()).hasSize(1);
        for (int day = 2; day < 10; day++) {
            assertThat(after(Duration.ofDays(1)).getBackupsList()).hasSize(Math.min(day, 7));
        }
        StoredBackup withAClockSetBack = after(Duration.ofDays(-100)).getBackupsList().getLast();
        assertThat(Times.of(withAClockSetBack.getTime())).isEqualTo(now);
    }

    @Test
    void afterLockingOnlyTheUnlockKeyOpensFormerBackups() throws Exception {
        Path first = Path.of(after(Duration.ofHours(1)).getBackups(0).getPath());
        List<AgeKey> former = BackupFile.keys(first, Optional.empty());
        assertThat(Backup.open(first, former).cluster().getId()).isEqualTo("c");

        lock(Map.of());
        assertThat(after(Duration.ofSeconds(5)).getBackupsList()).hasSize(2);
        assertThat(dir.resolve(BackupFile.KEY)).doesNotExist();
        assertThatThrownBy(() -> Backup.open(first, former)).hasMessageContaining("a different key");
        assertThat(Backup.open(first, BackupFile.keys(first, Optional.of(UNLOCK_KEY))).clusterId()).isEqualTo("c");
    }

    @Test
    void aFailureLastsUntilABackupSucceedsAndMakesItStale() throws Exception {
        Path obstacle = Files.createFile(dir.resolve(BackupFile.FOLDER));
        assertThat(after(Duration.ofMinutes(5)))
                .matches(status -> !status.getWriteError().isEmpty() && !status.getStale());
        assertThat(after(Duration.ofHours(2)).getStale()).isTrue();
        Files.delete(obstacle);
        assertThat(after(Duration.ofMinutes(1)))
                .matches(status -> status.getWriteError().isEmpty() && !status.getStale());
    }

    @Test
    void aRestoredClusterKeepsTheCopiesOfTheOriginalAndARehearsalWritesNone() throws Exception {
        Path target = Files.createDirectory(dir.resolve("mounted"));
        lock(Map.of(BackupSettings.FOLDER, target.toString(), BackupSettings.KEEP, "1"));
        after(Duration.ZERO);
        String[] original = target.toFile().list();

        store.update(1, tx -> BackupOrigin.fork(tx, "second", false));
        after(Duration.ofDays(1));
        List<StoredBackup> own = after(Duration.ofDays(1)).getBackupsList();
        String[] both = target.toFile().list();
        assertThat(both).hasSize(2).contains(original);

        store.update(1, tx -> BackupOrigin.fork(tx, "third", true));
        assertThat(after(Duration.ofDays(1)).getBackupsList()).isEqualTo(own);
        assertThatThrownBy(backups::now).hasMessageContaining("rehearsal");
        assertThat(target.toFile().list()).containsExactlyInAnyOrder(both);
    }

    @Test
    void aMissingFolderIsNotCreatedAndGetsItsCopyLater() throws Exception {
        Path target = dir.resolve("mounted");
        lock(Map.of(BackupSettings.FOLDER, target.toString()));
        assertThat(after(Duration.ZERO).getCopyError()).isEqualTo("there is no folder " + target);
        Files.createDirectory(target);
        assertThat(after(Duration.ofMinutes(1)).getCopyError()).isEmpty();

        Path copy = Path.of(backups.verify().getBackups(1).getPath());
        Files.write(copy, Arrays.copyOf(Files.readAllBytes(copy), (int) Files.size(copy) - 1));
        assertThat(backups.verify().getBackupsList()).extracting(StoredBackup::getError).containsExactly("",
                "the file is damaged or truncated");

        Path unmounted = Files.move(target, dir.resolve("unmounted"));
        assertThat(after(Duration.ofDays(1)).getDamage()).as("while the next copy fails").contains(copy.toString());
        Files.move(unmounted, target);
        assertThat(after(Duration.ofMinutes(1)).getDamage()).isEmpty();
    }
}
