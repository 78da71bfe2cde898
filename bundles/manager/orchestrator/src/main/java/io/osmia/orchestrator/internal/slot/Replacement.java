package io.osmia.orchestrator.internal.slot;

import io.osmia.model.FirstFailure;
import io.osmia.model.StopCause;
import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.Revision;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.slot.SlotPlan.Note;
import io.osmia.orchestrator.internal.slot.SlotPlan.Relink;
import io.osmia.orchestrator.internal.slot.SlotPlan.Stop;
import io.osmia.orchestrator.internal.slot.SlotState.Replacing;
import io.osmia.orchestrator.internal.start.Hold;
import io.osmia.orchestrator.internal.task.Origins;
import io.osmia.orchestrator.internal.task.StopCauses;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.SlotProgress;
import io.osmia.wire.osmia.TaskOrigin;
import io.osmia.wire.osmia.TaskOrigin.Cause;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The part of the {@link SlotPlanner} for a slot with a current task and a candidate (rules 3.6.5, 3.6.8, 3.14). */
final class Replacement {

    private final SlotFacts facts;
    private final SetPolicy set;
    private final Replacing slot;
    private final Task current;
    private final Task candidate;
    private final Demand onCurrent;
    private final NewTasks next;

    Replacement(SlotFacts facts, Replacing slot) {
        this.facts = facts;
        this.set = facts.set();
        this.slot = slot;
        this.current = slot.current();
        this.candidate = slot.candidate();
        this.onCurrent = facts.demandOn(current);
        this.next = new NewTasks(facts);
    }

    SlotPlan decide(boolean admitted) {
        if (admitted) {
            return admit();
        }
        SlotPlan plan = stopSurplus().or(this::link).or(this::replaceCurrent).or(this::cancel)
                .or(this::replaceCandidate).or(this::takeOver).or(this::start);
        String reason = isReady() ? plan.reason() : progress() + (plan.reason().isEmpty() ? "" : "; " + plan.reason());
        return SlotPlan.waiting(reason).or(() -> plan);
    }

    private SlotPlan admit() {
        if (slot.isMove()) {
            return SlotPlan.of(Stream.concat(Stream.of(new Stop(candidate, StopCause.CANCELLED)),
                    SlotPlanner.update(facts, current).actions().stream()).toList());
        }
        SlotProgress progress = SlotProgress.newBuilder().setRolloutId(set.rollout().orElseThrow().getId())
                .setFailed(set.progress(candidate).filter(SlotProgress::getFailed).isPresent()).build();
        Note note = new Note(candidate, facts.origin(candidate).setProgress(progress).build());
        return !slot.stopsFirst() && isReady() ? SlotPlan.of(note, new Stop(current, causeOfHandOver(), candidate))
                : SlotPlan.of(note);
    }

    private SlotPlan stopSurplus() {
        List<Stop> stops = slot.surplus().stream()
                .filter(task -> facts.hold(task).isEmpty()
                        && (!facts.isWorking(task) || facts.isUp(current) || facts.isUp(candidate)))
                .map(task -> new Stop(task, facts.isWorking(task) ? set.causeOfUpdate() : StopCause.CANCELLED,
                        candidate))
                .toList();
        return stops.isEmpty() ? SlotPlan.REST : SlotPlan.of(stops);
    }

    private SlotPlan link() {
        boolean moves = onCurrent == Demand.DRAIN && facts.isOutdated(current) == facts.isOutdated(candidate);
        return slot.isLinked() ? SlotPlan.REST
                : SlotPlan.of(new Note(candidate, facts.origin(candidate).setReplacedTaskId(current.getId())
                        .setCause(moves ? Cause.DRAIN : Cause.UPDATE).build()));
    }

    /** The version that ran comes back, since the candidate of an update may never find a node or its image. */
    private SlotPlan replaceCurrent() {
        Stop stop = new Stop(current, SlotPlanner.causeOfEnd(facts, current));
        boolean isSound = !isLost(candidate);
        return switch (onCurrent) {
            case REMOVE -> SlotPlan.of(stop);
            case EVICT -> isSound && TaskFacts.isRunning(candidate)
                    && (StopCause.PREEMPTION.explains(current) || !candidate.getNodeId().equals(current.getNodeId()))
                            ? SlotPlan.of(stop)
                            : SlotPlan.of(stop, cancellation(), next.inPlaceOf(current, Cause.EVICTION, true));
            case RESTART -> isSound && (slot.isMove() || facts.isUp(candidate)) ? SlotPlan.of(stop)
                    : SlotPlanner.afterDelay(facts, current, () -> SlotPlan.of(stop,
                            isSound && !slot.stopsFirst() ? new Relink(candidate) : cancellation(),
                            next.inPlaceOf(current, Cause.RESTART, true)));
            case DRAIN, UPDATE, NONE -> SlotPlan.REST;
        };
    }

    /** A candidate that has not started is not kept on a lost node. */
    private boolean isLost(Task task) {
        return switch (facts.demandOn(task)) {
            case REMOVE, EVICT, RESTART -> true;
            case DRAIN -> !facts.isUp(task);
            case UPDATE, NONE -> slot.stopsFirst() && facts.hold(task).isPresent();
        };
    }

    private Stop cancellation() {
        return new Stop(candidate, TaskStates.onInvalidNode(facts.view(), candidate) && !facts.isWorking(candidate)
                ? StopCauses.ofLoss(facts.view(), candidate)
                : StopCause.CANCELLED);
    }

    private SlotPlan cancel() {
        if (facts.isUp(candidate)) {
            boolean prefersCurrent = !slot.isMove() && isNeedless() && onCurrent == Demand.NONE && facts.isUp(current)
                    && (Revision.isPaused(facts.service())
                            || (facts.isOutdated(candidate) && !facts.isOutdated(current)));
            return prefersCurrent ? SlotPlan.of(new Stop(candidate, set.causeOfUpdate())) : SlotPlan.REST;
        }
        if (isNeedless()) {
            return SlotPlan.of(cancellation());
        }
        if (slot.isMove() && !slot.stopsFirst() && SlotFacts.hasNoNode(candidate) && !facts.hasMinimum(current)
                && facts.isRestarted(current)) {
            return SlotPlan.of(cancellation(), next.forDrain(current, false, true)); // it may need the room of the old task
        }
        if (!slot.isMove() && !slot.stopsFirst() && SlotFacts.hasNoNode(candidate) && mayStopFirst()) {
            return SlotPlan.of(cancellation(), next.forUpdate(current, true));
        }
        boolean holdsUpDrain = onCurrent == Demand.DRAIN && !slot.isMove()
                && (SlotFacts.isTroubled(candidate) || isOlderThanRestart()) && !facts.isDrainGivenUp(current);
        return holdsUpDrain ? SlotPlan.of(cancellation(), next.forDrain(current, true, !facts.movesFirst(current)))
                : SlotPlan.REST;
    }

    /** Whether start-first is only the default here, and gives way when there is no room for two tasks. */
    private boolean mayStopFirst() {
        return set.startsFirstIfRoom() && onCurrent == Demand.NONE && facts.hold(current).isEmpty()
                && facts.takesTasks();
    }

    /** The restart of a slot does not wait for a version that may never get ready, unless its own successors have failed. */
    private boolean isOlderThanRestart() {
        return facts.isRestarted(current) && !Origins.of(candidate).getMoveDisplaced();
    }

    /** Whether the reason for the candidate is gone, or it has the wrong order. */
    boolean isNeedless() {
        if (slot.isMove()) {
            boolean isKept = facts.hold(current).isPresent();
            return (onCurrent == Demand.NONE && !isKept)
                    || (slot.stopsFirst() && (isKept || facts.hasMinimum(current)));
        }
        if (facts.isOutdated(candidate) || Revision.isPaused(facts.service())
                || (!facts.isOutdated(current) && onCurrent == Demand.NONE)) {
            return true;
        }
        return slot.stopsFirst()
                ? set.staged || (facts.overlaps(current) && !mayStopFirst()) || facts.hold(current).isPresent()
                        || !facts.takesTasks()
                : !set.staged && !facts.overlaps(current) && !facts.isWorking(candidate);
    }

    private SlotPlan replaceCandidate() {
        if (!isLost(candidate)) {
            return SlotPlan.REST;
        }
        if (set.awaitsVerdict()) {
            return SlotPlan.waiting("the update has not evaluated a task failure yet");
        }
        Demand demand = facts.demandOn(candidate);
        if (demand == Demand.REMOVE && TaskStates.spendsAttempt(candidate)) {
            TaskOrigin.Builder origin = facts.origin(current);
            return SlotPlan.of(cancellation(), new Note(current,
                    (slot.isMove() ? origin.setDrainGivenUp(set.version()) : origin.setUpdateGivenUp(set.version()))
                            .build()));
        }
        if (demand == Demand.REMOVE || demand == Demand.EVICT) {
            return SlotPlan.of(cancellation());
        }
        return SlotPlanner.afterDelay(facts, candidate, () -> SlotPlan.of(cancellation(), next.retry(slot)));
    }

    private SlotPlan takeOver() {
        if (facts.hold(current).orElse(null) instanceof Hold hold) {
            return SlotPlan.waiting(hold);
        }
        if (slot.isMove() && set.isDrained(current) && onCurrent == Demand.DRAIN && !isReady()) {
            return abandonDrainedNode();
        }
        if (!slot.isMove() && !slot.stopsFirst() && SlotFacts.hasNoNode(candidate) && keepsFailing(current)) {
            return handOver(set.causeOfUpdate()); // it may have the room that the candidate lacks
        }
        if (!isReady()) {
            return SlotPlan.REST;
        }
        return obstacle().orElseGet(() -> handOver(causeOfHandOver()));
    }

    private StopCause causeOfHandOver() {
        return onCurrent == Demand.DRAIN ? SlotPlanner.causeOfEnd(facts, current) : set.causeOfUpdate();
    }

    private boolean keepsFailing(Task task) {
        return !facts.isWorking(task) && (!facts.isViable(task)
                || FirstFailure.idIn(task).filter(id -> !id.equals(Origins.of(task).getReplacedTaskId())).isPresent());
    }

    /** Whether the candidate has come so far that the current task can stop. */
    boolean isReady() {
        if (isLost(candidate)) {
            return false;
        }
        return slot.stopsFirst() ? TaskStates.canTakeOver(candidate)
                : facts.isUp(candidate) || (slot.isMove() && facts.isWorking(candidate) && !facts.isUp(current));
    }

    /** Rule 3.14.3. */
    private SlotPlan abandonDrainedNode() {
        if (SlotFacts.hasNoNode(candidate)) {
            return handOver(facts.hasMinimum(current) ? StopCause.DRAIN_WITHOUT_ROOM : StopCause.DRAIN);
        }
        return SlotFacts.isTroubled(candidate) && facts.mayStopAnyway(current) ? handOver(StopCause.DRAIN)
                : SlotPlan.REST;
    }

    /** Why a candidate that is ready does not take over yet. The gate is asked later. */
    private Optional<SlotPlan> obstacle() {
        if (needsAdmission()) {
            return Optional.of(SlotPlan.waiting("the update replaces other replicas first"));
        }
        if (!slot.stopsFirst()) {
            return Optional.empty();
        }
        if (slot.isMove() && !facts.isRestarted(current) && !facts.mayStopAnyway(current)
                && set.isLastDuringUpdate(current)) {
            return Optional.of(
                    SlotPlan.waitingForOthers("it is the only ready task until the update has started another one"));
        }
        if (!slot.isMove() && (set.gathers() || set.awaitsVerdict())) {
            return Optional.of(SlotPlan.waitingForOthers("the update waits for the new tasks of other slots"));
        }
        return StartRules.awaitKept(facts, facts.alive());
    }

    /** A slot whose candidate has failed has given its turn to the next one, and needs another to stop first. */
    boolean needsAdmission() {
        if (slot.isMove() || set.staged || isNeedless()) {
            return false;
        }
        return set.progress(candidate).filter(progress -> !slot.stopsFirst() || !progress.hasSince()).isEmpty();
    }

    private SlotPlan handOver(StopCause cause) {
        Stop stop = new Stop(current, cause, candidate);
        if (!slot.stopsFirst()) {
            return SlotPlan.of(stop);
        }
        TaskOrigin.Builder origin = facts.origin(candidate).clearAfterTaskIds().setWaitingSince(Times.of(facts.now()));
        facts.alive().stream().map(Task::getId).filter(id -> !id.equals(candidate.getId()))
                .forEach(origin::addAfterTaskIds);
        return SlotPlan.of(stop, new Note(candidate,
                (TaskStates.dead(candidate) ? origin : origin.clearDelayedSince().clearDelay()).build()));
    }

    private SlotPlan start() {
        SlotPlan ofCurrent = onCurrent == Demand.NONE ? StartRules.decide(facts, current) : SlotPlan.REST;
        return ofCurrent
                .or(() -> slot.stopsFirst() || isLost(candidate) ? SlotPlan.REST : StartRules.decide(facts, candidate));
    }

    private String progress() {
        return "task " + current.getId() + " stops when task " + candidate.getId()
                + (slot.stopsFirst() ? " is scheduled and has pulled its image" : " is ready");
    }
}
