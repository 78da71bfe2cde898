package io.osmia.localvolumes.internal;

import io.osmia.settings.ServiceSettings;
import io.osmia.store.View;
import io.osmia.wire.osmia.SlotVolumesRequest;
import io.osmia.wire.osmia.VolumeBackup;
import java.util.List;
import java.util.Map;

/** Finds the backups for a restore, with the volumes under the names that the restored slots have for them. */
record RestoreSources(View view, BackupHistory history) {

    /** One backup for each slot. */
    List<VolumeBackup> of(List<VolumeSlot> slots, SlotVolumesRequest request) {
        List<BackupSubject> subjects = slots.stream().map(slot -> BackupSubject.of(view, slot.name(view))).toList();
        if (!request.getStack().isEmpty()) {
            return history.runToRestore(subjects, request.getBackupId()).stream().map(this::judged).toList();
        }
        return List.of(request.getSourceSlot().isEmpty()
                ? judged(history.toRestore(subjects.getFirst(), request.getBackupId()))
                : ofOther(slots.getFirst(), request.getSourceSlot(), request.getBackupId()));
    }

    /** A backup that does not say whether it is consistent is so unless its service has a backup command. */
    private VolumeBackup judged(VolumeBackup backup) {
        boolean hasDump = VolumeSlot.named(view, backup.getSlot())
                .filter(slot -> !ServiceSettings.BACKUP_COMMAND.of(slot.spec(view)).isBlank()).isPresent();
        VolumeBackup.Builder judged = backup.toBuilder();
        backup.getSnapshotsMap().keySet()
                .forEach(volume -> judged.putConsistent(volume, backup.getConsistentOrDefault(volume, !hasDump)));
        return judged.build();
    }

    private VolumeBackup ofOther(VolumeSlot target, String source, String id) {
        target.refuseIf(view, BackupSubject.of(view, target.name(view)).sharers().contains(source),
                "shares a volume with " + source + ", whose files would be replaced; give it volumes of its own");
        VolumeBackup backup = judged(history.toRestore(BackupSubject.of(view, source), id));
        Map<String, String> sourcePaths =
                VolumeSlot.named(view, source).map(slot -> slot.mountPaths(view)).orElse(Map.of());
        Map<String, String> targetPaths = target.mountPaths(view);
        // The paths of a removed service are not known.
        boolean hasOneEach = sourcePaths.isEmpty() && backup.getSnapshotsCount() == 1 && targetPaths.size() == 1;
        VolumeBackup.Builder renamed = backup.toBuilder().clearSnapshots().clearBytes().clearPaths().clearConsistent();
        targetPaths.forEach((own, path) -> backup.getSnapshotsMap().keySet().stream()
                .filter(saved -> hasOneEach || path.equals(sourcePaths.get(saved))).forEach(saved -> {
                    renamed.putSnapshots(own, backup.getSnapshotsOrThrow(saved))
                            .putPaths(own, backup.getPathsOrThrow(saved))
                            .putConsistent(own, backup.getConsistentOrThrow(saved));
                    if (backup.containsBytes(saved)) {
                        renamed.putBytes(own, backup.getBytesOrThrow(saved));
                    }
                }));
        target.refuseIf(view, renamed.getSnapshotsCount() == 0,
                "has no volume at a path where " + source + " has one of its backup; mount"
                        + " them at the same paths, or copy the files with 'osmia volume cat'");
        return renamed.build();
    }
}
