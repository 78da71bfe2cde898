package io.osmia.orchestrator.internal.slot;

import io.osmia.model.Succession;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.slot.SlotPlan.Create;
import io.osmia.orchestrator.internal.slot.SlotState.Replacing;
import io.osmia.orchestrator.internal.start.RestartRules;
import io.osmia.orchestrator.internal.task.NewTaskSpecs;
import io.osmia.orchestrator.internal.task.Origins;
import io.osmia.settings.NodeLossPolicy;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.TaskOrigin;
import io.osmia.wire.osmia.TaskOrigin.Cause;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;

/** Chooses the spec and the origin of each task that replaces another. */
record NewTasks(SlotFacts facts) {

    /** The replacement of the slot's only or current task, which stops with this plan. */
    Create inPlaceOf(Task old, Cause cause, boolean ownSpec) {
        Service version = ownSpec && facts.isOutdated(old) ? NewTaskSpecs.as(facts.service(), old) : usualVersion(old);
        TaskOrigin.Builder origin = heir(old, version).setCause(cause).setReplacedTaskId(old.getId());
        boolean isSame = version.getSpec().getTask().equals(old.getSpec());
        return new Create(version, waiting(origin.setProven(isSame && hasWorked(old)), formerTasks(old, cause), false),
                old, false);
    }

    /** The next attempt of a candidate that has ended or lost its node. */
    Create retry(Replacing slot) {
        Task old = slot.candidate();
        TaskOrigin former = Origins.of(old);
        Service version = facts.isOutdated(old) ? NewTaskSpecs.as(facts.service(), old) : facts.service();
        TaskOrigin.Builder origin =
                heir(old, version).setCause(former.getCause()).setReplacedTaskId(slot.current().getId())
                        .setRetry(former.getRetry() || TaskStates.spendsAttempt(old))
                        .setProven(former.getProven() && hasWorked(old))
                        .setUpdateDisplaced(former.getUpdateDisplaced()).setMoveDisplaced(former.getMoveDisplaced());
        List<Task> after = slot.stopsFirst() ? facts.alive() : formerTasks(old, Cause.RESTART);
        return new Create(version, waiting(origin, after, slot.stopsFirst()), old, slot.stopsFirst());
    }

    /** @param displaces whether it takes the place of an update's candidate */
    Create forDrain(Task old, boolean displaces, boolean beside) {
        Service version =
                displaces && facts.isOutdated(old) ? NewTaskSpecs.as(facts.service(), old) : usualVersion(old);
        TaskOrigin.Builder origin = heir(old, version).setCause(facts.isRestarted(old) ? Cause.EVICTION : Cause.DRAIN)
                .setReplacedTaskId(old.getId())
                .setProven(version.getSpec().getTask().equals(old.getSpec()))
                .setUpdateDisplaced(displaces ? facts.set().version() : "");
        return new Create(version, waiting(origin, beside ? facts.alive() : List.of(), beside), old, beside);
    }

    /** @param beside see {@link Create} */
    Create forUpdate(Task old, boolean beside) {
        TaskOrigin.Builder origin = TaskOrigin.newBuilder().setCause(Cause.UPDATE).setReplacedTaskId(old.getId());
        origin.setMoveDisplaced(facts.demandOn(old) == Demand.DRAIN).getProgressBuilder()
                .setRolloutId(facts.set().rollout().orElseThrow().getId());
        return new Create(facts.service(),
                waiting(origin, facts.overlaps(old) && !beside ? List.of() : facts.alive(), beside),
                old, beside);
    }

    private Service usualVersion(Task old) {
        return new NewTaskSpecs(facts.set().parts.check()).inPlaceOf(facts.view(), facts.service(), old);
    }

    /** What a task takes over from the one before it: the attempts, the progress of the update, and the restart delay. */
    private TaskOrigin.Builder heir(Task old, Service version) {
        TaskOrigin former = Origins.of(old);
        TaskOrigin.Builder origin = RestartRules.attemptsAfter(old, version, facts.tasks());
        if (facts.set().progress(old).isPresent() && !facts.isOutdated(old)) {
            origin.setProgress(former.getProgress());
        }
        if (TaskStates.dead(old) && !TaskStates.onInvalidNode(facts.view(), old)) {
            origin.setDelayedSince(Times.of(facts.now())).setDelay(Times.of(RestartRules.delay(old)));
        } else if (TaskStates.desires(old, TaskState.READY) && former.hasDelayedSince()
                && !facts.set().isEvicted(old)) {
            origin.setDelayedSince(former.getDelayedSince()).setDelay(former.getDelay());
        }
        return origin;
    }

    /** A version that has crashed may serve again, unlike one that its node has rejected. */
    private static boolean hasWorked(Task old) {
        if (!TaskStates.spendsAttempt(old)) {
            return TaskStates.observed(old) >= TaskState.RUNNING_VALUE || Origins.of(old).getProven();
        }
        return old.getStatus().getState() != TaskState.REJECTED;
    }

    /** A task that has started has waited for the others already, unless their node is DOWN. */
    private List<Task> formerTasks(Task old, Cause cause) {
        boolean all = cause == Cause.EVICTION || TaskStates.desires(old, TaskState.READY);
        boolean keeps = NodeLossPolicy.of(facts.service().getSpec()).equals(NodeLossPolicy.KEEP);
        return facts.alive().stream().filter(task -> task.getId().equals(old.getId()) || cause == Cause.EVICTION
                || (keeps && Succession.predecessorId(task).equals(old.getId()))
                || (!TaskStates.runnable(task) && (all || TaskStates.unreachable(facts.view(), task)))).toList();
    }

    private TaskOrigin waiting(TaskOrigin.Builder origin, List<Task> after, boolean beside) {
        after.forEach(task -> origin.addAfterTaskIds(task.getId()));
        if (!beside && !after.isEmpty()
                && after.stream().noneMatch(task -> TaskStates.unreachable(facts.view(), task))) {
            origin.setWaitingSince(Times.of(facts.now()));
        }
        return origin.build();
    }
}
