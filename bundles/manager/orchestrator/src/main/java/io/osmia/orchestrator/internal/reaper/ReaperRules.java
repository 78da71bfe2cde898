package io.osmia.orchestrator.internal.reaper;

import io.osmia.model.ContainerTasks;
import io.osmia.model.FirstFailure;
import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.task.Jobs;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.orchestrator.internal.task.TaskSet;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Which tasks are history, and how much history a slot may have (rules 3.7.1, 3.7.3, 3.7.4). */
final class ReaperRules {

    private static final long DEFAULT_LIMIT = 5;

    private static final Duration FIRST_FAILURE_KEPT = Duration.ofDays(7);

    private ReaperRules() {}

    /**
     * Whether the task is deleted regardless of the history limit: it was to be removed and has stopped, is orphaned
     * and has no service, or is an ended network attachment. A rejected attachment stays until its client has read the
     * reason (rule 3.7.5).
     */
    static boolean useless(Task task) {
        if (TaskStates.desires(task, TaskState.REMOVE)) {
            return TaskStates.reapable(task);
        }
        TaskState state = task.getStatus().getState();
        return task.getSpec().hasAttachment()
                ? TaskStates.observed(task) >= TaskState.COMPLETE_VALUE && state != TaskState.REJECTED
                : task.getServiceId().isEmpty() && state == TaskState.ORPHANED && !ContainerTasks.is(task);
    }

    /**
     * Adds edits that delete a slot's tasks beyond the history limit, oldest first.
     *
     * @param most the cluster's task limit; with more tasks than that, slots keep no history
     * @return whether the slot needs no further pruning until it gets another task
     */
    static boolean prune(View view, SlotKey slot, long most, List<Edit> edits) {
        Service service = view.get(Table.SERVICES, slot.service());
        if (service == null) {
            return true; // a removed service keeps no history (rule 3.7.5)
        }
        long limit = view.count(Table.TASKS) > most ? 1 : limit(view, service);
        List<Task> tasks = SlotTasks.tasks(view, slot);
        long surplus = tasks.size() - Math.max(1, limit);
        if (limit < 0 || surplus <= 0) {
            return true;
        }
        // If no task is to run, the newest one stays: it tells the orchestrator whether the slot needs a restart.
        boolean atRest = tasks.stream().noneMatch(TaskStates::runnable);
        List<Task> newestOfSets = newestOfSets(view, service, slot);
        List<Task> old = tasks.stream()
                .sorted(TaskStates.BY_CREATION)
                .limit(atRest ? tasks.size() - 1 : tasks.size())
                .filter(task -> TaskStates.reapable(task) && !counts(service, task) && !newestOfSets.contains(task))
                .toList();
        // A shorter history is needed whole to recognize a crash loop, and one with max_attempts to count the attempts.
        boolean hasRoom = limit >= DEFAULT_LIMIT && service.getSpec().getTask().getRestart().getMaxAttempts() == 0;
        String spared = hasRoom ? firstFailure(tasks).map(Task::getId).orElse("") : "";
        old.stream().sorted(Comparator.comparing(task -> task.getId().equals(spared))).limit(surplus)
                .forEach(t -> edits.add(TaskEdits.reap(t.getId())));
        return tasks.size() - old.size() <= 1;
    }

    /** The task that began the slot's last crash loop, unless it ended a week before the newest task was made. */
    private static Optional<Task> firstFailure(List<Task> tasks) {
        Instant oldest = Times.of(Collections.max(tasks, TaskStates.BY_CREATION).getMeta().getCreatedAt())
                .minus(FIRST_FAILURE_KEPT);
        return tasks.stream().filter(task -> FirstFailure.idIn(task).isPresent()).max(TaskStates.BY_CREATION)
                .flatMap(last -> FirstFailure.of(last, tasks))
                .filter(first -> TaskFacts.reported(first).isAfter(oldest));
    }

    /** The newest task of the slot in each set of a staged update. Without it, a slot that gave up would start again. */
    private static List<Task> newestOfSets(View view, Service service, SlotKey slot) {
        List<TaskSet> sets = TaskSet.all(view, service);
        return sets.stream()
                .filter(_ -> sets.size() > 1)
                .map(set -> SlotTasks.tasks(set.view(), slot))
                .filter(tasks -> tasks.stream().noneMatch(TaskStates::runnable))
                .flatMap(tasks -> tasks.stream().max(TaskStates.BY_CREATION).stream())
                .toList();
    }

    /**
     * Whether the task is a completion of the job's current iteration. Without it the slot would run again (rule
     * 3.7.3).
     */
    private static boolean counts(Service service, Task task) {
        return Jobs.is(service)
                && Jobs.current(service, task)
                && task.getStatus().getState() == TaskState.COMPLETE;
    }

    private static long limit(View view, Service service) {
        long attempts = service.getSpec().getTask().getRestart().getMaxAttempts();
        if (attempts > 0) {
            return attempts + 1;
        }
        return view.find(Table.CLUSTERS, By.ALL).stream()
                .findFirst()
                .map(Cluster::getSpec)
                .filter(spec -> spec.hasOrchestration())
                .map(spec -> spec.getOrchestration().getTaskHistoryRetentionLimit())
                .orElse(DEFAULT_LIMIT);
    }
}
