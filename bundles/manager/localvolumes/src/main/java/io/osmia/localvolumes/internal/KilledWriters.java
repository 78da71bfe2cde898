package io.osmia.localvolumes.internal;

import io.osmia.api.notification.Problem;
import io.osmia.model.GoDuration;
import io.osmia.model.TaskFacts;
import io.osmia.settings.UpdateTimes;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.Killed;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the writers of data that need more time to stop than they get. */
public record KilledWriters(View view) {

    /** Problem: the last task of a service that writes data was killed, because it had not stopped within its grace period. */
    private static final String TASK_KILLED = "task-killed";

    public List<Problem> all() {
        return view.find(Table.SERVICES, By.ALL).stream()
                .filter(service -> DataScheduling.writers(view, service.getSpec()).stopsFirst())
                .flatMap(service -> problem(service).stream()).toList();
    }

    /** It ends with a clean stop, or with a longer period. */
    private Optional<Problem> problem(Service service) {
        String name = service.getSpec().getAnnotations().getName();
        Duration grace = UpdateTimes.gracePeriod(service.getSpec().getTask());
        return view.find(Table.TASKS, By.service(service.getId())).stream()
                .filter(task -> task.getStatus().getState() == TaskState.SHUTDOWN
                        && task.getStatus().getContainer().getPid() != 0)
                .max(Comparator.comparing((Task task) -> Times.of(task.getStatus().getTimestamp())))
                .filter(task -> Killed.is(task.getStatus())
                        && UpdateTimes.gracePeriod(task.getSpec()).compareTo(grace) >= 0)
                .map(task -> Problem.warning(TASK_KILLED, "service", service.getId(), name,
                        TaskFacts.name(task, "") + " was killed, because it had not stopped within "
                                + GoDuration.format(Times.of(grace))
                                + ". Its last writes may be missing.")
                        .next("Raise stop_grace_period, or make the program exit at its stop signal.",
                                "osmia service update --stop-grace-period "
                                        + GoDuration.format(Times.of(grace.plusMinutes(1)))
                                        + " " + name));
    }
}
