package io.osmia.localvolumes.internal;

import io.osmia.control.Refusal;
import io.osmia.control.RefusedException;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.ImageReference;
import io.osmia.model.RegistryAuth;
import io.osmia.restic.ResticRepository;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.BackupOrigin;
import io.osmia.store.BackupTarget;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.VolumeBackup;
import io.osmia.wire.osmia.VolumeOrder;
import io.osmia.wire.osmia.VolumeOrder.Action;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import static io.osmia.localvolumes.internal.VolumeNodes.order;

/**
 * The backups of volumes in the cluster's restic repository. A snapshot has one volume; its host is the name of the first slot.
 * A broken-off backup can leave snapshots with missing or changing files, so a backup counts only
 * after the leader has added a snapshot without a volume, its end marker.
 */
final class BackupRepository {

    private static final Logger LOG = LoggerFactory.getLogger(BackupRepository.class);

    private static final DateTimeFormatter LOCAL_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());

    private interface Call<T> {
        T run() throws IOException, InterruptedException;
    }

    private final ResticRepository repository;
    private final BackupOrigin origin;
    private final Instant founded;
    private final String image;
    private final String registryAuth;

    private BackupRepository(ResticRepository repository, View view) {
        this.repository = repository;
        this.origin = BackupOrigin.of(view);
        this.founded = Times.of(view.find(Table.CLUSTERS, By.ALL).getFirst().getMeta().getCreatedAt());
        this.image = BackupTarget.image(view);
        this.registryAuth = ImageReference.parse(image).stream()
                .flatMap(name -> view.find(Table.SECRETS, By.name(RegistryAuth.secretName(name.domain()))).stream())
                .map(login -> login.getSpec().getData().toStringUtf8()).findFirst().orElse("");
    }

    static BackupRepository of(StoreAccess access, ResticRepository.Factory repositories) {
        try {
            return Optional.of(BackupTarget.restic(access.view())).filter(found -> !found.isEmpty())
                    .map(found -> new BackupRepository(repositories.create(access.term(), found), access.view()))
                    .orElseThrow(() -> Refusal.precondition("the cluster has no repository for backups; name one with"
                            + " 'osmia cluster update --backup-restic SECRET'").exception());
        } catch (IllegalArgumentException e) {
            throw Refusal.precondition(String.valueOf(e.getMessage())).exception();
        }
    }

    void prepare() {
        onLeader(() -> {
            repository.openForWriting();
            return "";
        });
    }

    /** Finds a missing program or connection, and waits for a locked repository, before the task is stopped. */
    VolumeOrder.Builder open(String volume) {
        return withRestic(order(Action.RESTIC, volume, "cat", "config"));
    }

    VolumeOrder.Builder save(String slot, String volume, String id, boolean consistent) {
        return withRestic(order(Action.RESTIC, volume, "backup", "--quiet", "--host", slot, "--tag",
                BackupTags.ofVolume(origin.name(), id, volume, consistent), "." + topFolder(volume))).setAbsolute(true);
    }

    private static String topFolder(String volume) {
        return NamedVolumes.isFolder(volume) ? volume.substring(volume.lastIndexOf('/')) : "/" + NamedVolumes.FOLDER;
    }

    /** A node of the previous release knows only the first of the two orders. */
    VolumeOrder.Builder restore(VolumeBackup backup, String volume) {
        String path = backup.getPathsOrThrow(volume);
        return withRestic(order(path.equals(topFolder(volume)) ? Action.RESTORE : Action.RESTORE_PATH, volume,
                backup.getSnapshotsOrThrow(volume), path));
    }

    /** The marker is dated before the volumes, so that plain restic takes one of those as its latest snapshot. */
    void markComplete(VolumeBackup backup, Instant now) {
        String before = LOCAL_TIME.format(Times.of(backup.getBegan()).minusSeconds(1));
        onLeader(() -> repository.run("backup", "--quiet", "--force", "--host", backup.getSlot(), "--time", before,
                "--tag",
                BackupTags.ofEndMarker(backup, now), "/dev/null"));
    }

    /** Passes the output of a command that changes nothing to the reader. */
    <T> T read(ResticRepository.Reader<T> reader, String... arguments) {
        return onLeader(() -> repository.read(reader, arguments));
    }

    private VolumeOrder.Builder withRestic(VolumeOrder.Builder order) {
        return order.putAllEnvironment(repository.variables()).setImage(image).setRegistryAuth(registryAuth);
    }

    BackupHistory history() {
        return new BackupHistory(origin, BackupTags.read(onLeader(repository::snapshots), origin, founded));
    }

    /** Adds the sizes that no end marker has recorded. */
    VolumeBackup withSizes(VolumeBackup backup) {
        VolumeBackup.Builder sized = backup.toBuilder();
        backup.getSnapshotsMap().forEach((volume, snapshot) -> {
            if (!backup.containsBytes(volume)) {
                sized.putBytes(volume, onLeader(() -> repository.size(snapshot)));
            }
        });
        return sized.build();
    }

    void forget(List<VolumeBackup> backups) {
        try {
            onLeader(() -> {
                repository.forget(
                        backups.stream().flatMap(backup -> backup.getSnapshotsMap().values().stream()).toList());
                return "";
            });
        } catch (RefusedException e) {
            LOG.warn("old backups of {} could not be deleted; its next backup tries again: {}",
                    backups.getFirst().getSlot(), e.getMessage());
        }
    }

    private static <T> T onLeader(Call<T> call) {
        try {
            return call.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Refusal.precondition("the call was interrupted").exception();
        } catch (IOException e) {
            throw Refusal.precondition("on the leader: " + e.getMessage()).exception();
        }
    }
}
