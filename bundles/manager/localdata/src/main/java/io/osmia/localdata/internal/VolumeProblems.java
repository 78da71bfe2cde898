package io.osmia.localdata.internal;

import io.osmia.api.notification.Problem;
import io.osmia.api.notification.ProblemReports;
import io.osmia.model.TaskFacts;
import io.osmia.store.DataUse;
import io.osmia.store.View;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reports the problems with the backups of slots. Used by one thread. */
final class VolumeProblems {

    private final ProblemReports reports;
    private final SortedMap<VolumeSlot, Problem> problems = new TreeMap<>();
    private boolean reported;

    VolumeProblems(ProblemReports reports) {
        this.reports = reports;
    }

    void review(View view, List<VolumeSlot> slots) {
        for (VolumeSlot slot : slots) {
            Problem problem = problem(view, slot);
            reported &= Objects.equals(problem, problem == null ? problems.remove(slot) : problems.put(slot, problem));
        }
        if (!reported) {
            reports.report("local-volumes", List.copyOf(problems.values()));
            reported = true;
        }
    }

    private static @Nullable Problem problem(View view, VolumeSlot slot) {
        if (slot.tasks(view, task -> TaskFacts.isWanted(task) && DataUse.of(view, task).hasHome()).isEmpty()) {
            return null;
        }
        return SlotBackupProblems.of(view, slot);
    }
}
