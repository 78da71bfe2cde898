package io.osmia.orchestrator.internal.slot;

import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.slot.SlotState.Empty;
import io.osmia.orchestrator.internal.slot.SlotState.GivenUp;
import io.osmia.orchestrator.internal.slot.SlotState.Held;
import io.osmia.orchestrator.internal.slot.SlotState.Replacing;
import io.osmia.orchestrator.internal.slot.SlotState.Settled;
import io.osmia.orchestrator.internal.slot.SlotState.Waiting;
import io.osmia.orchestrator.internal.start.Hold;
import io.osmia.orchestrator.internal.task.Origins;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.osmia.SlotProgress;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;

/** What a slot means for the rolling update of its service. */
public sealed interface UpdateNeed {

    /** The slot is up to date or empty, or its global service has lost the node. */
    record None() implements UpdateNeed {}

    /** The slot is outdated, but its node is paused or its task is kept on a lost node (rule 3.13.3). */
    record Skipped() implements UpdateNeed {}

    /** The slot waits for its turn. */
    record Admission() implements UpdateNeed {}

    /** The slot is outdated, and another replacement comes first. */
    record Later() implements UpdateNeed {}

    /**
     * The slot changes in a moment, before the update takes this slot or another: its outdated task gets a node, or its candidate is
     * linked to the current task or cancelled.
     */
    record Returning() implements UpdateNeed {}

    /**
     * The update has taken the slot.
     *
     * @param old the task that has yet to stop for the new one, if there is one
     */
    record Taken(Task task, SlotProgress progress, List<Task> old) implements UpdateNeed {}

    /** The restart policy has given up the new task, and the old one runs on. */
    record Abandoned() implements UpdateNeed {}

    static UpdateNeed of(SlotFacts facts) {
        if (!facts.isOnSuitableNode()) {
            return new None();
        }
        return switch (SlotState.classify(facts)) {
            case Empty _ -> new None();
            case Held(Task task, Hold _) -> facts.isOutdated(task) ? new Skipped() : taken(facts, task, List.of());
            case GivenUp(Task task) -> ofSingle(facts, task);
            case Waiting(Task task) -> ofSingle(facts, task);
            case Settled(Task task) -> ofSingle(facts, task);
            case Replacing slot -> ofReplacing(facts, slot);
        };
    }

    /** Whether a service without a rollout has to begin one. */
    default boolean isOpen() {
        return this instanceof Admission || this instanceof Later || this instanceof Returning;
    }

    private static UpdateNeed ofSingle(SlotFacts facts, Task task) {
        if (!facts.isOutdated(task)) {
            return taken(facts, task, List.of());
        }
        if (!facts.takesTasks()) {
            return new Skipped();
        }
        if (Origins.of(task).getUpdateGivenUp().equals(facts.set().version())) {
            return new Abandoned();
        }
        if (TaskStates.runnable(task) && facts.isViable(task) && TaskStates.observed(task) < TaskState.ASSIGNED_VALUE
                && !SlotFacts.hasNoNode(task)) {
            return new Returning();
        }
        boolean isFree = switch (TaskStates.runnable(task) ? facts.demandOn(task) : Demand.NONE) {
            case REMOVE, EVICT -> false;
            case RESTART -> !TaskStates.dead(task) || TaskStates.desires(task, TaskState.READY);
            case DRAIN -> facts.isDrainGivenUp(task);
            case UPDATE, NONE -> true;
        };
        return isFree ? new Admission() : new Later();
    }

    private static UpdateNeed ofReplacing(SlotFacts facts, Replacing slot) {
        Task candidate = slot.candidate();
        Replacement replacement = new Replacement(facts, slot);
        boolean isOutdated = facts.isOutdated(slot.current()) || facts.isOutdated(candidate);
        if (!isOutdated || facts.hold(slot.current()).isPresent() || !facts.takesTasks()) {
            return facts.isOutdated(candidate) ? new Skipped() : taken(facts, candidate, List.of());
        }
        if (!slot.isLinked() || replacement.isNeedless()) {
            boolean changesNow = slot.surplus().isEmpty() && (!slot.isLinked() || !facts.isUp(candidate));
            return changesNow ? new Returning() : new Later();
        }
        if (slot.isMove()) { // the new spec may be the one that can run
            boolean isTried = Origins.of(candidate).getUpdateDisplaced().equals(facts.set().version());
            return SlotFacts.isTroubled(candidate) && facts.isOutdated(candidate) && !isTried ? new Admission()
                    : new Later();
        }
        // A stopped slot gives up its turn at once, so it gets the next one only after its start.
        boolean isStopped = DataScheduling.isStopped(facts.view(), candidate);
        if (replacement.needsAdmission() && !isStopped && (replacement.isReady() || !hasHadItsTurn(candidate))) {
            return new Admission();
        }
        return taken(facts, candidate, replacement.isReady() ? List.of(slot.current()) : List.of());
    }

    /** A candidate that keeps failing must not prolong an update with the action continue for ever. */
    private static boolean hasHadItsTurn(Task candidate) {
        return Origins.of(candidate).getRetry() || TaskStates.dead(candidate);
    }

    private static UpdateNeed taken(SlotFacts facts, Task task, List<Task> old) {
        return facts.set().progress(task).<UpdateNeed>map(progress -> new Taken(task, progress, old))
                .orElse(new None());
    }
}
