package io.osmia.orchestrator.internal.start;

import io.osmia.availability.TaskConditions;
import io.osmia.model.StopCause;
import io.osmia.model.TaskRole;
import io.osmia.orchestrator.Staging;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.task.Jobs;
import io.osmia.orchestrator.internal.task.NewTaskSpecs;
import io.osmia.orchestrator.internal.task.Origins;
import io.osmia.orchestrator.internal.task.SlotCheck;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.orchestrator.internal.task.TaskFactory;
import io.osmia.orchestrator.internal.task.TaskSet;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import static io.osmia.store.RecordKind.STAGED_UPDATE;

/** Creates the tasks of empty slots, and decides when they start. */
public record TaskStarts(TaskFactory tasks, SlotCheck check, StartOrder order) {

    /** The version of a service that new tasks get, and why they are held; the reason is empty if they are not. */
    private record Choice(Service version, String reason) {}

    /** Creates a task for each slot. The tasks are held while a dependency of the service does not run. */
    public List<Task> create(View view, Service service, List<SlotKey> keys) {
        if (keys.isEmpty()) {
            return List.of();
        }
        Choice choice = choose(view, service);
        Service version = choice.version();
        String reason = choice.reason();
        return keys.stream()
                .map(key -> reason.isEmpty() ? free(view, version, key) : held(view, version, key, reason))
                .toList();
    }

    /** While an update waits for a dependency before its first slot, new slots get the version that runs (rule 3.12.5). */
    private Choice choose(View view, Service service) {
        Service usual = NewTaskSpecs.forNew(service);
        if (order.reason(view, usual).isEmpty()) {
            return new Choice(usual, "");
        }
        List<Task> serving = Jobs.is(service) ? List.of()
                : view.find(Table.TASKS, By.service(service.getId())).stream()
                        .filter(task -> TaskConditions.of(view, task).isWorking()).toList();
        Predicate<Service> runs = version -> serving.stream().anyMatch(task -> !check.dirty(view, version, task));
        boolean usualRuns = runs.test(usual);
        boolean formerRuns = !usualRuns && service.hasPreviousSpec()
                && (!service.hasUpdateStatus() || service.getUpdateStatus().getState() == UpdateState.UPDATING)
                && runs.test(NewTaskSpecs.former(service));
        Service version = formerRuns ? NewTaskSpecs.former(service) : usual;
        return new Choice(version, order.reason(view, version, usualRuns || formerRuns).orElse(""));
    }

    private Task held(View view, Service service, SlotKey key, String reason) {
        Task.Builder task =
                Origins.with(tasks.make(view, service, key, TaskState.NEW), Origins.first(SlotTasks.alive(view, key)))
                        .toBuilder();
        task.getStatusBuilder().setErr(reason);
        return task.build();
    }

    /**
     * The task starts at once, or after the former tasks of its slot have stopped: these may still run after a short
     * loss of their node, or when a service was scaled down and up again.
     */
    private Task free(View view, Service service, SlotKey key) {
        List<Task> stopping = SlotTasks.alive(view, key);
        if (stopping.isEmpty()) {
            return tasks.make(view, service, key, Jobs.goal(service));
        }
        Optional<Task> lost = outdatedOnLostNode(view, service, stopping);
        Service version = lost.map(task -> NewTaskSpecs.as(service, task)).orElse(service);
        return Origins.with(tasks.make(view, version, key, TaskState.READY),
                Origins.first(stopping).toBuilder().setProven(lost.isPresent()).build());
    }

    /** A node that returns during the update of a global service gets the version that it ran, until the update takes it (rule 3.6.6). */
    private Optional<Task> outdatedOnLostNode(View view, Service service, List<Task> stopping) {
        if (!service.getSpec().hasGlobal() || service.getUpdateStatus().getState() != UpdateState.UPDATING) {
            return Optional.empty();
        }
        return stopping.stream().filter(task -> task.getStatus().getState() == TaskState.RUNNING)
                .max(TaskStates.BY_CREATION).filter(task -> check.dirty(view, service, task));
    }

    /** The edits that release the held tasks of a service, or renew their reason. Outdated ones never start. */
    public List<Edit> review(View view, Service service) {
        List<Task> held = order.takeHeld(view, service.getId());
        // A staged update keeps tasks of two specs, and discards the others itself.
        StagedUpdate update = STAGED_UPDATE.get(view, service.getId());
        List<Edit> edits = new ArrayList<>();
        for (TaskSet set : TaskSet.all(view, service)) {
            List<Task> own = held.stream().filter(task -> TaskRole.of(update, task) == set.role()).toList();
            if (!own.isEmpty()) {
                edits.addAll(review(set.view(), set.service(), own, Staging.hasTwoSets(update)));
            }
        }
        return edits;
    }

    private List<Edit> review(View view, Service service, List<Task> held, boolean staged) {
        Choice choice = choose(view, service);
        Service version = choice.version();
        String reason = choice.reason();
        List<Edit> edits = new ArrayList<>();
        for (Task task : held) {
            if (Jobs.is(service) ? !Jobs.current(service, task)
                    : (!staged || reason.isEmpty()) && check.dirty(view, version, task)) {
                edits.add(TaskEdits.delete(task.getId(), StopCause.CANCELLED));
            } else if (!reason.equals(task.getStatus().getErr()) || reason.isEmpty()) {
                edits.add(TaskEdits.hold(task.getId(), reason));
            }
        }
        return edits;
    }
}
