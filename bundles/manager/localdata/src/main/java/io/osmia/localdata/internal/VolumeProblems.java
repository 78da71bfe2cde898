package io.osmia.localdata.internal;

import io.osmia.api.notification.Problem;
import io.osmia.data.DataUse;
import io.osmia.model.TaskFacts;
import io.osmia.store.View;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps the problems with the backups of slots. Thread-safe. */
final class VolumeProblems {

    private final SortedMap<VolumeSlot, Problem> problems = new TreeMap<>();

    synchronized void review(View view, List<VolumeSlot> slots) {
        slots.forEach(slot -> problems.compute(slot, (_, _) -> problem(view, slot)));
    }

    synchronized List<Problem> all() {
        return List.copyOf(problems.values());
    }

    private static @Nullable Problem problem(View view, VolumeSlot slot) {
        if (slot.tasks(view, task -> TaskFacts.isWanted(task) && DataUse.of(view, task).hasHome()).isEmpty()) {
            return null;
        }
        return SlotBackupProblems.of(view, slot);
    }
}
