package io.osmia.simulation;

import static io.osmia.simulation.Rules.require;
import io.osmia.model.Rejections;
import io.osmia.model.StopCause;
import io.osmia.model.Succession;
import io.osmia.model.TaskFacts;
import io.osmia.model.VolumeWait;
import io.osmia.orchestrator.JobIteration;
import io.osmia.settings.ConditionRules;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.Interruptions;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Invariants by which a deployment makes nothing worse (rules 3.6.8, 3.6.9, 3.12.6), checked after each commit. */
final class DeploymentRules {

    private static final Set<TaskState> STARTED = Set.of(TaskState.RUNNING, TaskState.COMPLETE, TaskState.FAILED);

    private record Version(String serviceId, String image) {
        Version(Service service) {
            this(service.getId(), service.getSpec().getTask().getContainer().getImage());
        }

        Version(Task task) {
            this(task.getServiceId(), task.getSpec().getContainer().getImage());
        }
    }

    /** The versions that have started, and those that were replaced when no task showed that they had not. */
    private final Set<Version> targets = new HashSet<>();

    /** The last images of the removed services, by their name. */
    private final Map<String, Set<String>> removed = new HashMap<>();

    void look(Commit commit) {
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Task task && change.former() instanceof Task former) {
                look(commit, former, task);
            } else if (change.object() instanceof Service service && change.former() instanceof Service former
                    && !JobIteration.isJob(service.getSpec())) {
                look(commit.before(), former, service);
            } else if (change.object() instanceof Service service) {
                followName(change.kind(), service);
            }
        }
    }

    /** A rollback restores a removed service, also if later deployments have created others with its name (rule 3.18.6). */
    private void followName(Change.Kind kind, Service service) {
        String name = service.getSpec().getAnnotations().getName();
        if (kind == Change.Kind.REMOVE) {
            removed.computeIfAbsent(name, _ -> new HashSet<>()).add(new Version(service).image());
        } else if (kind == Change.Kind.CREATE) {
            removed.getOrDefault(name, Set.of()).forEach(image -> targets.add(new Version(service.getId(), image)));
        }
    }

    private void look(View before, Service former, Service service) {
        List<Task> tasks = before.find(Table.TASKS, By.service(service.getId()));
        // A spec that is submitted again replaces itself.
        boolean replaced = !former.getSpec().equals(service.getSpec())
                || !former.getSpecVersion().equals(service.getSpecVersion());
        if (replaced && !showsNoStart(tasks, new Version(former))) {
            targets.add(new Version(former));
        }
        require(service.getUpdateStatus().getState() != UpdateState.ROLLBACK_STARTED
                || new Version(service).equals(new Version(former)) || targets.contains(new Version(service)),
                "no rollback reaches a spec that never ran", new Version(service));
        String message = service.getUpdateStatus().getMessage();
        require(tasks.stream().noneMatch(task -> Interruptions.is(task.getStatus()) && message.endsWith(task.getId())),
                "a task that ends with its machine fails no update", message);
    }

    private void look(Commit commit, Task former, Task task) {
        View view = commit.after();
        if (STARTED.contains(task.getStatus().getState())) {
            targets.add(new Version(task));
        }
        require(!isBesidePredecessor(view, task) || task.getDesiredState() == TaskState.READY || Rules.ended(task),
                "a successor does not start beside its predecessor", Rules.slot(task));
        // A successor that is cancelled before it is ready has served nobody.
        boolean isCancelled =
                StopCause.CANCELLED.explains(task) && ConditionRules.reported(former) == TaskCondition.UNREADY;
        if (TaskFacts.isRunning(former) && !isCancelled && task.getDesiredState() == TaskState.SHUTDOWN
                && StagingRules.isLive(commit, task)
                && Rules.isWell(view.get(Table.NODES, task.getNodeId())) && task.getVolumesCount() == 0
                && !task.hasJobIteration() && !DataScheduling.isEvicted(view, task)) {
            List<Task> next = view.find(Table.TASKS, By.service(task.getServiceId())).stream()
                    .filter(other -> Rules.wanted(other) && Rules.sameSlot(other, task)
                            && StagingRules.isLive(commit, other))
                    .toList();
            require(next.isEmpty() || next.stream().anyMatch(other -> hasImage(other) || isInSwap(view, other)),
                    "no running task stops for a successor without an image", Rules.slot(task));
        }
    }

    /** Whether the scheduler has found that the task waits for another service's update, which is under way (rule 3.6.8). */
    private static boolean isInSwap(View view, Task task) {
        return task.getStatus().getState() == TaskState.PENDING && VolumeWait.is(task.getStatus())
                && view.find(Table.TASKS, By.ALL).stream().anyMatch(other -> Rules.wanted(other)
                        && !other.getServiceId().equals(task.getServiceId()) && !Succession.awaitedId(other).isEmpty());
    }

    /** Whether another version runs, or has run while all tasks of this one wait or were rejected. */
    private static boolean showsNoStart(List<Task> tasks, Version version) {
        List<Task> own = tasks.stream().filter(task -> new Version(task).equals(version)).toList();
        Predicate<Task> mayHaveRun =
                task -> Rules.ended(task) && !task.getNodeId().isEmpty() && !Rejections.byNode(task);
        return tasks.stream().anyMatch(TaskFacts::isRunning)
                || (!own.isEmpty() && own.stream().noneMatch(mayHaveRun) && tasks.stream().anyMatch(mayHaveRun));
    }

    private static boolean hasImage(Task task) {
        return task.getStatus().getStateValue() >= TaskState.READY_VALUE && !Rules.ended(task);
    }

    static boolean isBesidePredecessor(View view, Task task) {
        return Rules.wanted(task) && view.get(Table.TASKS, Succession.predecessorId(task)) instanceof Task old
                && Rules.wanted(old);
    }
}
