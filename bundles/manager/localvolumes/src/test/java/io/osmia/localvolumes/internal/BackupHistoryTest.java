package io.osmia.localvolumes.internal;

import io.osmia.restic.ResticSnapshot;
import io.osmia.store.BackupOrigin;
import io.osmia.wire.osmia.VolumeBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class BackupHistoryTest {

    private static final String VOLUME = "/srv/a b,c=d";
    private static final int KEEP = 2;

    private final List<ResticSnapshot> repository = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    private BackupHistory history(String origin) {
        return new BackupHistory(new BackupOrigin(origin),
                BackupTags.read(repository, new BackupOrigin(origin), Instant.EPOCH));
    }

    private void snapshot(String tags) {
        now = now.plusSeconds(1);
        repository.add(new ResticSnapshot(now.toString(), "db.1", now, List.of(tags.split(",", -1)), "/data"));
    }

    private static VolumeBackup.Builder backup(String origin, String id, long bytes) {
        return VolumeBackup.newBuilder().setId(id).setSlot("db.1").addSlots("db.1").setOrigin(origin)
                .putBytes(VOLUME, bytes).putPaths(VOLUME, "/data");
    }

    private String save(String origin, String id, long bytes) {
        String doubt = history(origin).doubt(backup(origin, id, bytes).build(), false, good -> good);
        store(backup(origin, id, bytes).setSuspect(!doubt.isEmpty()).build());
        return doubt;
    }

    private void store(VolumeBackup made) {
        snapshot(BackupTags.ofVolume(made.getOrigin(), made.getId(), VOLUME, true));
        history(made.getOrigin()).displacedBy(made, _ -> KEEP)
                .forEach(old -> repository.removeIf(snapshot -> old.getSnapshotsMap().containsValue(snapshot.id())));
        snapshot(BackupTags.ofEndMarker(made, now));
    }

    private List<String> ids() {
        return history("prod").all().stream().map(VolumeBackup::getId).toList();
    }

    private String restored(String origin, String id) {
        return history(origin).toRestore(new BackupSubject("db.1", List.of(VOLUME, "added"), Set.of()), id).getId();
    }

    @Test
    void emptyAndShrunkBackupsDisplaceNoGoodOneUntilOneIsAccepted() {
        save("prod", "a", 1500);
        assertThat(save("prod", "b", 1000)).isEmpty();
        assertThat(save("prod", "c", 0)).isEqualTo("it is empty; the good backup b is kept");
        assertThat(save("prod", "d", 20)).contains("from 1,000 to 20 bytes");
        assertThat(save("prod", "e", 600)).isNotEmpty();
        assertThat(ids()).containsExactly("a", "b", "d", "e");
        assertThatThrownBy(() -> restored("prod", "")).hasMessageContaining("the last good one is b");

        store(backup("prod", "f", 600).build());
        assertThat(save("prod", "g", 400)).isEmpty();
        assertThat(ids()).containsExactly("f", "g");
    }

    @Test
    void theFormerSizeEndsTheSuspicionUnlessTheDataWereLost() {
        assertThat(save("prod", "a", 0)).isEqualTo("it is empty");
        assertThat(save("prod", "b", 1000)).isEmpty();
        assertThat(save("prod", "c", 20)).isNotEmpty();
        assertThat(save("prod", "d", 990)).isEmpty();
        assertThat(history("prod").doubt(backup("prod", "e", 990).build(), true, good -> good))
                .contains("without its previous data");
    }

    @Test
    void aRenamedVolumeDoesNotStandInForTheFormerOne() {
        save("prod", "a", 1000);
        VolumeBackup renamed = backup("prod", "b", 0).clearBytes().putBytes("typo", 1000).build();
        assertThat(history("prod").doubt(renamed, false, good -> good)).contains(VOLUME, "to 0 bytes");
    }

    @Test
    void aClusterTrimsOnlyItsOwnBackupsAndRestoresForeignOnesOnlyById() {
        save("prod", "p", 1000);
        snapshot(BackupTags.ofVolume("prod", "unfinished", VOLUME, true));
        assertThatThrownBy(() -> restored("staging", "")).hasMessageContaining("--from");
        List.of("s1", "s2", "s3").forEach(id -> assertThat(save("staging", id, 1)).isEmpty());
        assertThat(restored("prod.x", "")).isEqualTo("p");
        List.of("x1", "x2", "x3").forEach(id -> save("prod.x", id, 1000));

        assertThat(ids()).containsExactly("p", "unfinished", "s2", "s3", "x2", "x3");
        assertThat(restored("prod", "")).isEqualTo("p");
        assertThat(restored("prod", "s3")).isEqualTo("s3");
        assertThatThrownBy(() -> restored("prod.y", "")).hasMessageContaining("x3, which is newer than p");
        save("prod", "q", 1000);
        assertThat(restored("prod.x", "")).isEqualTo("x3");
        assertThat(restored("prod.y", "")).isEqualTo("q");
    }

    @Test
    void backupsWithoutAnOriginBelongToTheOnlyClusterOfTheRepository() {
        snapshot("osmia-cluster,prod");
        snapshot("osmia-volume,volume=added,backup=old");
        snapshot("osmia-volume,volume=,backup=old");
        assertThat(restored("prod.x", "")).isEqualTo("old");
        assertThat(history("prod").displacedBy(backup("prod", "a", 1).build(), _ -> 1)).hasSize(1);

        snapshot("osmia-cluster,staging");
        assertThat(history("prod").displacedBy(backup("prod", "a", 1).build(), _ -> 1)).isEmpty();
        assertThatThrownBy(() -> restored("staging", "")).hasMessageContaining("--from");
        assertThat(restored("prod", "old")).isEqualTo("old");
    }

    @Test
    void aStackReturnsFromOneWholeRunAndNotFromAnOlderOneInSilence() {
        List<BackupSubject> slots = List.of(BackupSubject.named("db.1"), BackupSubject.named("web.1"));
        List<VolumeBackup> all = new ArrayList<>();
        BackupHistory history = new BackupHistory(new BackupOrigin("prod"), all);
        for (String id : List.of("a.001", "a.002", "b.001")) {
            all.add(backup("prod", id, 1).clearSlots().addSlots(slots.get(all.size() % 2).slot())
                    .putSnapshots(BackupTags.END_MARKER, id)
                    .build());
        }

        assertThat(history.runToRestore(slots, "a.002")).extracting(VolumeBackup::getId).containsExactly("a.001",
                "a.002");
        assertThatThrownBy(() -> history.runToRestore(slots, "")).hasMessageContaining("db.1 has a newer backup");
        assertThatThrownBy(() -> history.runToRestore(slots, "b")).hasMessageContaining("no single run 'b'");
    }

    @Test
    void aBackupFromTheFutureLeavesTheChoiceToTheUser() {
        now = now.plus(Duration.ofDays(3));
        save("prod", "a", 1000);
        now = now.minus(Duration.ofDays(3));
        save("prod", "b", 1000);

        assertThatThrownBy(() -> restored("prod", "")).hasMessageContaining("check the leader's clock");
        assertThat(restored("prod", "a")).isEqualTo("a");
    }

    private static VolumeBackup shared(String id, String slots, String volumes) {
        VolumeBackup.Builder backup = VolumeBackup.newBuilder().setId(id).setOrigin("prod")
                .addAllSlots(List.of(slots.split(" "))).putSnapshots(BackupTags.END_MARKER, id);
        for (String volume : volumes.split(" ")) {
            backup.putSnapshots(volume, id + volume).putPaths(volume, "/" + volume).putBytes(volume, 100);
        }
        return backup.build();
    }

    private static BackupHistory of(VolumeBackup... backups) {
        return new BackupHistory(new BackupOrigin("prod"), List.of(backups));
    }

    @Test
    void aSlotIsRestoredFromTheBackupOfAnotherOneOnlyIfThatHasAllItsVolumes() {
        BackupHistory history = of(shared("a", "db.1", "rows uploads"), shared("b", "web.1", "uploads"));
        Set<String> sharers = Set.of("db.1", "web.1", "web.2");

        assertThat(history.toRestore(new BackupSubject("web.2", List.of("uploads"), sharers), "").getId())
                .isEqualTo("b");
        assertThat(history.toRestore(new BackupSubject("db.1", List.of("rows", "uploads"), sharers), "").getId())
                .isEqualTo("a");
        assertThatThrownBy(() -> history.toRestore(new BackupSubject("web.3", List.of("uploads"), Set.of("web.3")), ""))
                .as("a replica with a copy of its own").hasMessageContaining("web.3 has no backup");
    }

    @Test
    void aSharedBackupStaysWhileOneOfItsSlotsKeepsIt() {
        BackupHistory history = of(shared("a", "daily.1 hourly.1", "uploads"), shared("b", "hourly.1", "uploads"),
                shared("c", "hourly.1 hourly.2", "uploads"), shared("d", "hourly.1 removed.1", "uploads own"));
        VolumeBackup made = shared("e", "hourly.1", "uploads");

        assertThat(history.displacedBy(made, slot -> Set.of("daily.1", "hourly.1").contains(slot) ? 1 : 0))
                .extracting(VolumeBackup::getId).containsExactlyInAnyOrder("b", "c");
        assertThat(history.doubt(made, false, good -> good)).as("without the volume of another slot").isEmpty();
    }

    @Test
    void theBackupsOfEachReplicaLastAsLongOnceTheReplicasShareOne() {
        BackupHistory history = of(shared("a1", "web.1", "uploads"), shared("a2", "web.2", "uploads"),
                shared("b1", "web.1", "uploads"), shared("b2", "web.2", "uploads"));

        assertThat(history.displacedBy(shared("c", "web.1 web.2", "uploads"), _ -> 2)).extracting(VolumeBackup::getId)
                .containsExactlyInAnyOrder("a1", "a2");
    }

    @Test
    void takesTheIdsThatATerminalShows() {
        BackupHistory history = of(shared("abcdef.001", "db.1", "rows"), shared("abcdef.002", "web.1", "uploads"));

        assertThat(history.toRestore(BackupSubject.named("removed.1"), "abc.002").getId()).isEqualTo("abcdef.002");
        assertThat(history.toRestore(BackupSubject.named("web.1"), "abc").getId()).isEqualTo("abcdef.002");
    }
}
