package io.osmia.simulation;

import io.osmia.availability.StopAllowances;
import io.osmia.model.Rebalance;
import io.osmia.model.Rejections;
import io.osmia.model.TaskRole;
import io.osmia.orchestrator.JobIteration;
import io.osmia.orchestrator.Staging;
import io.osmia.settings.Dependencies;
import io.osmia.settings.NodeLossPolicy;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import static io.osmia.simulation.Rules.require;
import static io.osmia.store.RecordKind.STAGED_UPDATE;

/** Invariants of start order, kept tasks and drains, which hold after every commit (rules 3.12 to 3.14). */
final class AvailabilityRules {

    private AvailabilityRules() {}

    static void look(Commit commit, Function<Service, UpdateLimits> limits) {
        View view = commit.after();
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Task task
                    && change.kind() != Change.Kind.REMOVE
                    && view.get(Table.SERVICES, task.getServiceId()) instanceof Service service) {
                Task former = change.former() instanceof Task before ? before : null;
                startOrder(commit, service, former, task);
                boolean single = !limits.apply(service).startsFirst();
                if (single) {
                    singleTask(view, service, former, task);
                }
                if (former != null && Rules.wanted(former) && task.getDesiredState() == TaskState.SHUTDOWN
                        && !DataScheduling.isEvicted(view, task)) {
                    require(!single || !isKept(view, service, task) || task.getStatus().getState() != TaskState.RUNNING,
                            "a kept task is not stopped", Rules.slot(task));
                    stopped(view, service, task, StagingRules.isLive(commit, task));
                }
            }
        }
    }

    private static void startOrder(Commit commit, Service service, @Nullable Task former, Task task) {
        View view = commit.after();
        require(!Dependencies.isHeld(task) || task.getStatus().getState() == TaskState.ORPHANED
                || (task.getStatus().getState() == TaskState.NEW && !task.getStatus().getErr().isEmpty()),
                "a held task is not placed, and has a reason", Rules.slot(task));
        boolean first = former == null
                ? slot(view, task).count() == 1 && !isNextAttempt(view, service, task) && !Dependencies.isHeld(task)
                : Dependencies.isHeld(former) && task.getDesiredState() == TaskState.READY;
        // A task may have the previous spec, or wait while its service loses a dependency.
        List<String> own = ServiceSettings.DEPENDS_ON
                .of(service.getSpec().toBuilder().setAnnotations(task.getServiceAnnotations()).build());
        for (String name : first ? ServiceSettings.DEPENDS_ON.of(service.getSpec()) : List.<String>of()) {
            require(!own.contains(name)
                    || (view.get(Table.SERVICES, name) instanceof Service dependency
                            && (admits(commit.before(), dependency, task) || admits(view, dependency, task))),
                    "the first task of a slot waits for the dependencies", Rules.slot(task));
        }
    }

    /** {@link Rules#sameSlot} takes slot 0 of a replicated job for that of a node, and so misses its earlier attempts. */
    private static boolean isNextAttempt(View view, Service job, Task task) {
        return job.getSpec().hasReplicatedJob() && view.find(Table.TASKS, By.service(job.getId())).stream()
                .filter(other -> other.getSlot() == task.getSlot()
                        && other.getJobIteration().equals(task.getJobIteration()))
                .count() > 1;
    }

    /** Rules 3.12.1 and 3.12.5. */
    private static boolean admits(View view, Service dependency, Task task) {
        ServiceSpec spec = dependency.getSpec();
        Stream<Task> tasks = view.find(Table.TASKS, By.service(dependency.getId())).stream();
        if (JobIteration.isJob(spec)) {
            return runsAlready(view, task)
                    || tasks.anyMatch(other -> JobRules.isCurrent(dependency, other) && JobRules.isComplete(other));
        }
        boolean startSuffices = view.get(Table.SERVICES, task.getServiceId()) instanceof Service own
                && ServiceSettings.DEPENDS_ON_STARTED.of(own.getSpec()).contains(spec.getAnnotations().getName());
        return (spec.hasReplicated() && spec.getReplicated().getReplicas() == 0)
                || tasks.anyMatch(other -> serves(view, other) || JobRules.isComplete(other)
                        || (startSuffices && other.getStatus().getState() == TaskState.STARTING));
    }

    private static boolean runsAlready(View view, Task task) {
        return view.find(Table.TASKS, By.service(task.getServiceId())).stream()
                .anyMatch(other -> serves(view, other)
                        && other.getSpec().getContainer().equals(task.getSpec().getContainer()));
    }

    private static void singleTask(View view, Service service, @Nullable Task former, Task task) {
        if (task.getDesiredState() == TaskState.RUNNING
                && (former == null || former.getDesiredState() != TaskState.RUNNING)) {
            require(slot(view, task)
                    .noneMatch(other -> !other.getId().equals(task.getId()) && isKept(view, service, other)),
                    "no task starts beside one that is kept on a lost node", Rules.slot(task));
        }
    }

    private static void stopped(View view, Service service, Task task, boolean live) {
        boolean moved = live && Rules.passesProbe(task)
                && !StopAllowances.TERMS.get(view, service.getId()).getAllowedTaskIdsList().contains(task.getId())
                && (isDrained(view, task) || Rebalance.moves(service, task))
                && !Rules.isOnDownNode(task, view)
                && task.getSpec().getRestart().getCondition() != RestartPolicy.RestartCondition.NONE;
        Predicate<Task> counts = other -> serves(view, other) && StagingRules.role(view, other) == TaskRole.LIVE;
        if (moved && slot(view, task).noneMatch(counts)) {
            long running = view.find(Table.TASKS, By.service(service.getId())).stream()
                    .filter(counts)
                    .map(Task::getSlot)
                    .distinct()
                    .count();
            // Rule 3.16.4: the old set has the settings of the previous spec.
            ServiceSpec spec =
                    Staging.isUnpromoted(STAGED_UPDATE.get(view, service.getId())) ? service.getPreviousSpec()
                            : service.getSpec();
            require(running >= DataScheduling.minRunning(view, spec, task).orElse(0),
                    "a drain or a rebalance keeps the minimum",
                    Rules.slot(task));
        }
    }

    private static boolean isKept(View view, Service service, Task task) {
        return NodeLossPolicy.of(service.getSpec()).equals(NodeLossPolicy.KEEP)
                && Rejections.isOnNode(task)
                && Rules.isOnDownNode(task, view)
                && !isDrained(view, task);
    }

    private static boolean isDrained(View view, Task task) {
        return view.get(Table.NODES, task.getNodeId()) instanceof Node node
                && node.getSpec().getAvailability() == NodeSpec.Availability.DRAIN;
    }

    private static boolean serves(View view, Task task) {
        return Rules.wanted(task) && task.getStatus().getState() == TaskState.RUNNING
                && !Rules.isOnDownNode(task, view);
    }

    private static Stream<Task> slot(View view, Task task) {
        return view.find(Table.TASKS, By.service(task.getServiceId())).stream()
                .filter(other -> Rules.sameSlot(other, task));
    }
}
