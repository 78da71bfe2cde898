package io.osmia.localvolumes.internal;

import io.osmia.api.notification.Problem;
import io.osmia.model.TaskFacts;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.View;
import io.osmia.volumerecords.DataUse;
import io.osmia.wire.osmia.SlotVolumes;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps the problems of the backups of volumes. Thread-safe. */
final class SlotBackupProblems {

    /** Problem: the last backup of a replica's volumes has failed. */
    private static final String VOLUME_BACKUP_FAILED = "volume-backup-failed";
    /** Problem: the last backup of a replica is empty, is far smaller than the last good one, or follows 'osmia volume release'. */
    private static final String VOLUME_BACKUP_SUSPECT = "volume-backup-suspect";
    /** Problem: the last backup of a replica could not pause its tasks, and has stopped them. */
    private static final String VOLUME_BACKUP_STOPS_TASKS = "volume-backup-stops-tasks";
    /** Problem: a restore has left a replica stopped, because the files of its backup were not consistent. */
    private static final String DUMP_NOT_LOADED = "dump-not-loaded";
    /** Problem: a backup of volumes has been due for six hours, and has not begun. */
    private static final String VOLUME_BACKUP_OVERDUE = "volume-backup-overdue";

    private final SortedMap<VolumeSlot, Problem> problems = new TreeMap<>();

    synchronized void review(View view, List<VolumeSlot> slots) {
        slots.forEach(slot -> problems.compute(slot, (_, _) -> of(view, slot)));
    }

    synchronized List<Problem> all() {
        return List.copyOf(problems.values());
    }

    private static @Nullable Problem of(View view, VolumeSlot slot) {
        if (slot.tasks(view, task -> TaskFacts.isWanted(task) && DataUse.of(view, task).hasHome()).isEmpty()) {
            return null;
        }
        SlotVolumes record = slot.stored(view);
        String name = slot.name(view);
        if (record.getAwaitsDump()) {
            return warning(DUMP_NOT_LOADED, view, slot,
                    name + " is stopped, because its backup was taken while the files changed, and may be inconsistent.")
                    .next("Load its dump with the commands that 'osmia volume restore' printed, or start it on these files.",
                            "osmia service start " + name);
        }
        if (!record.getBackupError().isEmpty() && ServiceSettings.BACKUP.isSet(slot.spec(view))) {
            return warning(VOLUME_BACKUP_FAILED, view, slot,
                    "The last backup of " + name + " has failed: " + record.getBackupError())
                    .next("Fix the cause, then try again.", "osmia volume backup " + name);
        }
        if (record.getBackupDoubt().isEmpty() && !record.getBackupStoppedFor().isEmpty()
                && ServiceSettings.BACKUP.isSet(slot.spec(view))) {
            return warning(VOLUME_BACKUP_STOPS_TASKS, view, slot,
                    "The last backup stopped " + name + ", because it could not be paused: "
                            + record.getBackupStoppedFor() + ".")
                    .next("Fix this, or give the service a backup command, and back up again; or acknowledge this problem.",
                            "osmia volume backup " + name);
        }
        return record.getBackupDoubt().isEmpty() ? null
                : warning(VOLUME_BACKUP_SUSPECT, view, slot,
                        "The last backup of " + name + " is suspect: " + record.getBackupDoubt() + ".")
                        .next("Fix the cause or restore the data, and back up again. If the data is correct, run"
                                + " 'osmia volume backup --accept " + name + "'.", "osmia volume backups " + name);
    }

    static List<Problem> overdue(View view, List<VolumeSlot> slots) {
        return slots.stream().map(slot -> warning(VOLUME_BACKUP_OVERDUE, view, slot,
                "The backup of " + slot.name(view) + " is overdue, and has not begun.")
                .next("Look for another backup that blocks it.", "osmia volume local")).toList();
    }

    private static Problem warning(String code, View view, VolumeSlot slot, String cause) {
        return Problem.warning(code, "service", slot.serviceId(), slot.spec(view).getAnnotations().getName(), cause);
    }
}
