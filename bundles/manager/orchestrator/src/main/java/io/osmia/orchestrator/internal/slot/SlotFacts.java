package io.osmia.orchestrator.internal.slot;

import io.osmia.availability.StopAllowances;
import io.osmia.availability.TaskConditions;
import io.osmia.model.ExecutorNeed;
import io.osmia.model.StopCause;
import io.osmia.model.Succession;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.start.Hold;
import io.osmia.orchestrator.internal.start.RestartRules;
import io.osmia.orchestrator.internal.task.GlobalNodes;
import io.osmia.orchestrator.internal.task.Jobs;
import io.osmia.orchestrator.internal.task.Origins;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.periodic.PeriodicJob;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.volumerecords.DataUse;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.TaskOrigin;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The facts about the tasks of one slot, and the demands on them.
 *
 * @param tasks also those that have ended
 */
public record SlotFacts(SetPolicy set, SlotKey key, List<Task> tasks) {

    View view() {
        return set.view;
    }

    Service service() {
        return set.service;
    }

    Instant now() {
        return set.now;
    }

    /** The diff of a job ends its completed tasks, and those of former iterations. */
    public List<Task> wanted() {
        return tasks.stream().filter(task -> TaskStates.runnable(task) && (!Jobs.is(service())
                || (Jobs.current(service(), task) && task.getStatus().getState() != TaskState.COMPLETE))).toList();
    }

    /** The tasks that may still run, also those that were told to stop. */
    List<Task> alive() {
        return tasks.stream().filter(task -> !TaskStates.stopped(view(), task)).toList();
    }

    public boolean isOutdated(Task task) {
        return set.parts.check().dirty(view(), service(), task);
    }

    public boolean isUp(Task task) {
        return TaskConditions.of(view(), task).isUp();
    }

    public boolean isWorking(Task task) {
        return TaskConditions.of(view(), task).isWorking();
    }

    /** Whether the task works, or brings back a version that did. An update spares such a task. */
    public boolean isViable(Task task) {
        return isWorking(task) || (Origins.of(task).getProven() && TaskStates.observed(task) < TaskState.RUNNING_VALUE
                && !DataScheduling.isStopped(view(), task) && !TaskStates.onInvalidNode(view(), task));
    }

    /** Whether the task brings back a version that worked. One that was restarted during the update may have yet to pass its probe. */
    public boolean isReturning(Task task) {
        return isViable(task) && (!isWorking(task) || (Origins.of(task).getProven()
                && TaskStates.created(task).isAfter(Times.of(service().getUpdateStatus().getStartedAt()))));
    }

    Optional<Hold> hold(Task task) {
        return set.parts.lost().hold(view(), task, now());
    }

    /** Whether the slot may get another task. That of a global service depends on its node. */
    public boolean takesTasks() {
        boolean suits = key.node().isEmpty()
                || GlobalNodes.takesTask(view().get(Table.NODES, key.node()), service(), set.parts.placement());
        return suits && (!Jobs.is(service()) || PeriodicJob.isRunning(view(), service()));
    }

    /** False for the slot of a global service on a node that is DOWN or drained, or that its constraints do not allow. */
    boolean isOnSuitableNode() {
        return key.node().isEmpty()
                || GlobalNodes.suits(view().get(Table.NODES, key.node()), service(), set.parts.placement());
    }

    /** All demands but that of an update, which depends on the other slots. */
    Demand demandOn(Task task) {
        if (!TaskStates.dead(task) && set.isEvicted(task)) {
            if (Jobs.is(service())) {
                return Demand.REMOVE;
            }
            return isRestarted(task) && isWorking(task) && set.preparesFirst(task.getSpec())
                    && (!set.isDrained(task) || canPrepareElsewhere(task)) ? Demand.DRAIN : Demand.EVICT;
        }
        if ((!TaskStates.dead(task) && !TaskStates.onInvalidNode(view(), task)) || hold(task).isPresent()) {
            return Demand.NONE;
        }
        if (!takesTasks() || !RestartRules.wants(service(), task, tasks)) {
            return Demand.REMOVE;
        }
        return service().getSpec().hasReplicated() && isWorking(task) && (hasMinimum(task) || canPrepareElsewhere(task))
                ? Demand.DRAIN
                : Demand.RESTART;
    }

    /** Whether a user has restarted the task's slot (rule 4.9.14). */
    boolean isRestarted(Task task) {
        return StopCause.SLOT_COMMAND.explains(task) && !DataScheduling.isStopped(view(), task);
    }

    /** Whether a drain starts the successor before it stops the task (rule 3.14.1). */
    boolean hasMinimum(Task task) {
        return set.isDrained(task) && DataScheduling.minRunning(view(), service().getSpec(), task).isPresent();
    }

    /** Whether the successor of a drained or restarted task has to run before that stops. */
    boolean movesFirst(Task task) {
        return hasMinimum(task) || set.startsFirstIfRoom()
                || (isRestarted(task) && !set.isDrained(task) && set.startsFirst());
    }

    /** The place of a successor with volumes depends on the files that this task leaves when it stops (rule 4.9.3). */
    private boolean canPrepareElsewhere(Task task) {
        return needsImage(task.getSpec()) && !DataUse.of(view(), task).binds();
    }

    static boolean needsImage(TaskSpec spec) {
        ExecutorNeed need = ExecutorNeed.of(spec);
        return !need.generic() && !need.hostProcess();
    }

    /** Whether the candidate of an update has to run before this task stops. */
    boolean overlaps(Task current) {
        return set.startsFirst() || (demandOn(current) == Demand.DRAIN && hasMinimum(current));
    }

    /** Whether a user has accepted an outage for this task (rule 3.19.5). */
    boolean mayStopAnyway(Task task) {
        return StopAllowances.TERMS.get(view(), service().getId()).getAllowedTaskIdsList().contains(task.getId());
    }

    /** Whether the restart policy has given up the successors of a task on a drained node (rule 3.14.3). */
    boolean isDrainGivenUp(Task task) {
        return Origins.of(task).getDrainGivenUp().equals(set.version());
    }

    static boolean hasNoNode(Task task) {
        return task.getStatus().getState() == TaskState.PENDING && !task.getStatus().getErr().isEmpty();
    }

    /** Whether the candidate, or one before it, has shown that it may never take over. */
    static boolean isTroubled(Task candidate) {
        return Origins.of(candidate).getRetry() || (hasNoNode(candidate) && !TaskStates.canTakeOver(candidate));
    }

    /** The stored origin, or what the slot's history says about a task without one. */
    public TaskOrigin.Builder origin(Task task) {
        if (Origins.stored(task).orElse(null) instanceof TaskOrigin stored) {
            return stored.toBuilder();
        }
        TaskOrigin.Builder derived = RestartRules.attempts(task, tasks);
        if (!TaskStates.desires(task, TaskState.READY)) {
            return derived;
        }
        List<Task> others = tasks.stream().filter(other -> !other.getId().equals(task.getId())).toList();
        others.stream().filter(
                other -> TaskStates.stopping(view(), other) || other.getId().equals(Succession.predecessorId(task)))
                .forEach(other -> derived.addAfterTaskIds(other.getId()));
        if (others.stream().max(TaskStates.BY_TIME).filter(TaskStates::endedByItself).isPresent()) {
            derived.setDelayedSince(task.getStatus().getTimestamp()).setDelay(Times.of(RestartRules.delay(task)));
        }
        return derived;
    }
}
