package io.osmia.orchestrator.internal.slot;

import io.osmia.model.Rejections;
import io.osmia.model.StopCause;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.slot.SlotPlan.Create;
import io.osmia.orchestrator.internal.slot.SlotPlan.Note;
import io.osmia.orchestrator.internal.slot.SlotPlan.Orphan;
import io.osmia.orchestrator.internal.slot.SlotPlan.Stop;
import io.osmia.orchestrator.internal.slot.SlotState.Empty;
import io.osmia.orchestrator.internal.slot.SlotState.GivenUp;
import io.osmia.orchestrator.internal.slot.SlotState.Held;
import io.osmia.orchestrator.internal.slot.SlotState.Replacing;
import io.osmia.orchestrator.internal.slot.SlotState.Settled;
import io.osmia.orchestrator.internal.slot.SlotState.Waiting;
import io.osmia.orchestrator.internal.start.Hold;
import io.osmia.orchestrator.internal.task.Origins;
import io.osmia.orchestrator.internal.task.StopCauses;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.TaskOrigin;
import io.osmia.wire.osmia.TaskOrigin.Cause;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The one decision for a slot (rule 3.4.1). It is a function of the store and the time. */
public final class SlotPlanner {

    private SlotPlanner() {}

    /** @param admitted whether the update takes the slot now */
    public static SlotPlan decide(SlotFacts facts, boolean admitted) {
        List<Orphan> orphans = facts.tasks().stream()
                .filter(task -> Rejections.isOnNode(task) && !TaskStates.runnable(task) && facts.set().isEvicted(task)
                        && DataScheduling.isGivenUp(facts.view(), task))
                .map(Orphan::new).toList();
        if (!orphans.isEmpty()) {
            return SlotPlan.of(orphans);
        }
        List<Note> notes = facts.tasks().stream().flatMap(task -> noteOfNode(facts, task).stream()).toList();
        if (!notes.isEmpty() && !admitted) {
            return SlotPlan.of(notes);
        }
        if (facts.wanted().stream()
                .anyMatch(task -> TaskStates.dead(task) && SlotObservation.of(facts, task).isPresent())) {
            return SlotPlan.waiting("the update has not recorded the task's exit yet");
        }
        return switch (SlotState.classify(facts)) {
            case Empty _ -> SlotPlan.REST;
            case GivenUp(Task task) -> admitted ? update(facts, task) : SlotPlan.REST;
            case Held(Task task, Hold hold) -> single(facts, task, false).or(() -> SlotPlan.waiting(hold));
            case Waiting(Task task) -> single(facts, task, admitted);
            case Settled(Task task) -> single(facts, task, admitted);
            case Replacing slot -> new Replacement(facts, slot).decide(admitted);
        };
    }

    /** Stores when a task has begun to wait on a DOWN or drained node, and clears what held only while the node was so. */
    private static Optional<Note> noteOfNode(SlotFacts facts, Task task) {
        if (!TaskStates.onInvalidNode(facts.view(), task)) {
            return Optional.of(task).filter(
                    _ -> Rejections.isOnNode(task) && hasNoteOfNode(task) && facts.demandOn(task) == Demand.NONE)
                    .map(_ -> new Note(task, facts.origin(task).clearKeptSince().clearDrainGivenUp().build()));
        }
        return facts.hold(task).flatMap(Hold::since).map(Times::of)
                .filter(since -> Rejections.isOnNode(task) && !since.equals(Origins.of(task).getKeptSince()))
                .map(since -> new Note(task, facts.origin(task).setKeptSince(since).build()));
    }

    public static boolean hasNoteOfNode(Task task) {
        TaskOrigin origin = Origins.of(task);
        return origin.hasKeptSince() || !origin.getDrainGivenUp().isEmpty();
    }

    /** An update admits no slot with a demand that can be met now, so it is asked first. */
    private static SlotPlan single(SlotFacts facts, Task task, boolean admitted) {
        NewTasks next = new NewTasks(facts);
        return switch (admitted ? Demand.UPDATE : facts.demandOn(task)) {
            case REMOVE -> SlotPlan.of(new Stop(task, causeOfEnd(facts, task)));
            case EVICT ->
                SlotPlan.of(new Stop(task, causeOfEnd(facts, task)), next.inPlaceOf(task, Cause.EVICTION, false));
            case RESTART -> afterDelay(facts, task, () -> SlotPlan.of(new Stop(task, causeOfEnd(facts, task)),
                    next.inPlaceOf(task, Cause.RESTART, false)));
            case DRAIN -> drain(facts, task);
            case UPDATE -> update(facts, task);
            case NONE -> StartRules.decide(facts, task);
        };
    }

    /** A task that its node rejects at once would otherwise be replaced without any pause. */
    static SlotPlan afterDelay(SlotFacts facts, Task task, Supplier<SlotPlan> replacement) {
        SlotPlan delay = TaskStates.dead(task) ? StartRules.awaitDelay(facts, task) : SlotPlan.REST;
        return delay.equals(SlotPlan.REST) ? replacement.get() : delay;
    }

    /** An evicted task keeps the cause with which it has passed the gate. Only one with a stale claim has none yet. */
    static StopCause causeOfEnd(SlotFacts facts, Task task) {
        if (TaskStates.dead(task) || !facts.set().isEvicted(task)) {
            return StopCauses.ofLoss(facts.view(), task);
        }
        return StopCause.of(task).isPresent() ? StopCause.CANCELLED : StopCause.DATA_REPLACED;
    }

    private static SlotPlan drain(SlotFacts facts, Task task) {
        NewTasks next = new NewTasks(facts);
        if (facts.isDrainGivenUp(task)) {
            return facts.mayStopAnyway(task)
                    ? SlotPlan.of(new Stop(task, StopCause.DRAIN), next.inPlaceOf(task, Cause.DRAIN, false))
                    : SlotPlan.waiting("its replacements have failed, and the restart policy allows no more attempts");
        }
        if (facts.hasMinimum(task) && !facts.set().mayBeginMove()) {
            return SlotPlan.waitingForOthers("other tasks of the service move first");
        }
        return SlotPlan.of(next.forDrain(task, false, !facts.movesFirst(task)));
    }

    /** The task goes on beside its candidate if it is of any use, and the candidate can be started or prepared meanwhile. */
    static SlotPlan update(SlotFacts facts, Task task) {
        boolean overlaps = facts.overlaps(task);
        boolean stays = TaskStates.runnable(task) && facts.isViable(task)
                && (overlaps || facts.set().preparesFirst(facts.service().getSpec().getTask()));
        Create candidate = new NewTasks(facts).forUpdate(task, stays && !overlaps);
        return stays ? SlotPlan.of(candidate) : SlotPlan.of(new Stop(task, facts.set().causeOfUpdate()), candidate);
    }
}
