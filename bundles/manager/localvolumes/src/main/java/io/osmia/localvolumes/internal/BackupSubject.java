package io.osmia.localvolumes.internal;

import io.osmia.store.View;
import io.osmia.wire.osmia.VolumeBackup;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A slot whose backups are looked for. A backup belongs to its volumes, so that of a slot which shares them counts too.
 *
 * @param volumes empty if the slot is gone
 * @param sharers the slots that start on the same copies, also removed ones
 */
record BackupSubject(String slot, List<String> volumes, Set<String> sharers) {

    static BackupSubject named(String slot) {
        return new BackupSubject(slot, List.of(), Set.of());
    }

    static BackupSubject of(View view, String name) {
        return VolumeSlot.named(view, name).map(slot -> {
            List<String> volumes = slot.read(view).getVolumesList();
            return new BackupSubject(name, volumes, slot.homes(view, volumes).stream()
                    .flatMap(copy -> copy.slots().stream()).collect(Collectors.toSet()));
        }).orElseGet(() -> named(name));
    }

    boolean isIn(VolumeBackup backup) {
        return backup.getSlotsList().contains(slot)
                || (!Collections.disjoint(sharers, backup.getSlotsList())
                        && volumes.stream().allMatch(backup::containsSnapshots));
    }

    boolean hasVolumeOf(VolumeBackup backup) {
        return volumes.isEmpty() || volumes.stream().anyMatch(backup::containsSnapshots);
    }
}
