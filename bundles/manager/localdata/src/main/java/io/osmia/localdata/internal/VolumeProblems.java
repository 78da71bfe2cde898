package io.osmia.localdata.internal;

import io.osmia.api.notification.Problem;
import io.osmia.api.notification.ProblemReports;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.SlotHomes;
import io.osmia.store.View;
import io.osmia.wire.osmia.SlotVolumes;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reports the slots that run without their data, and the failed backups. Used by one thread. */
final class VolumeProblems {

    /** Problem: a task runs on another node than its local volumes. */
    private static final String TASK_WITHOUT_DATA = "task-without-data";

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
        if (slot.tasks(view, task -> TaskFacts.isWanted(task) && SlotHomes.binds(view, task)).isEmpty()) {
            return null;
        }
        SlotVolumes record = slot.read(view);
        String name = slot.name(view);
        String service = slot.spec(view).getAnnotations().getName();
        if (!record.getLeftOnNodeId().isEmpty()) {
            return Problem.critical(TASK_WITHOUT_DATA, "service", slot.serviceId(), service,
                    name + " runs on " + SlotHomes.nodeName(view, record.getNodeId())
                            + " without its data, which are in "
                            + NamedVolumes.text(record.getVolumesList()) + " on "
                            + SlotHomes.nodeName(view, record.getLeftOnNodeId()) + ".")
                    .next("Bring the task back when that node can take it, or give the data up with 'osmia volume release "
                            + name + "'.",
                            "osmia volume return " + name);
        }
        return SlotBackupProblems.of(view, slot);
    }
}
