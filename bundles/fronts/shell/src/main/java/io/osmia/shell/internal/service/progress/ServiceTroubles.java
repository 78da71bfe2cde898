package io.osmia.shell.internal.service.progress;

import io.osmia.model.TaskFacts;
import io.osmia.settings.convergence.ConvergenceRules;
import io.osmia.settings.convergence.WaitingTasks;
import io.osmia.shell.internal.command.TaskReader;
import io.osmia.shell.internal.command.TaskTexts;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.osmia.WaitingTask;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.util.ArrayList;
import java.util.List;

/** The problems of a service, for {@code osmia status} with a SwarmKit manager, which has no list of problems. */
public final class ServiceTroubles {

    private ServiceTroubles() {}

    /**
     * One line for the update if it failed, and one for the tasks that do not run.
     *
     * @param tasks all tasks of the service, by slot and the newest first
     * @param reader has read these tasks
     */
    public static List<String> of(Service service, List<Task> tasks, TaskReader reader) {
        List<String> troubles = new ArrayList<>();
        String name = "service " + service.getSpec().getAnnotations().getName() + ": ";
        UpdateStatus update = service.getUpdateStatus();
        if (update.getState() == UpdateStatus.UpdateState.PAUSED
                || update.getState() == UpdateStatus.UpdateState.ROLLBACK_PAUSED) {
            troubles.add(name + (update.getMessage().isEmpty() ? "update paused" : update.getMessage()));
        }
        List<Task> wanted = tasks.stream().filter(TaskFacts::isWanted).toList();
        boolean job = ConvergenceRules.isJob(service);
        List<Task> missing = wanted.stream()
                .filter(task -> !(job && task.getStatus().getState() == TaskState.COMPLETE))
                .filter(task -> !reader.condition(task).isWorking())
                .toList();
        long expected = Math.max(wanted.size(), service.getSpec().getReplicated().getReplicas());
        int running = wanted.size() - missing.size();
        if (running < expected) {
            WaitingTasks reasons = new WaitingTasks(service, tasks);
            troubles.add(name + running + " of " + expected + " tasks run" + missing.stream().findFirst()
                    .or(() -> tasks.stream().filter(task -> !TaskTexts.why(task).isEmpty()).findFirst())
                    .map(task -> "; " + describe(reasons.describe(task), reader.condition(task)))
                    .orElse(""));
        }
        return troubles;
    }

    private static String describe(WaitingTask task, TaskCondition condition) {
        return switch (condition) {
            case KEPT, KEPT_IDLE, LOST -> task.getName() + " (its node is DOWN)";
            case WAITING, STARTING, UNREADY, READY, STANDBY, UNCONFIRMED, EVICTED, WITHDRAWN, STOPPING, ENDED ->
                TaskReasons.named(task);
        };
    }
}
