package io.osmia.orchestrator.internal.slot;

import io.osmia.availability.StopGate;
import io.osmia.model.FirstFailure;
import io.osmia.orchestrator.TaskStates;
import io.osmia.settings.ConditionRules;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.SlotProgress;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.Optional;

/**
 * A step in the progress of a slot: its new task has got ready, or has ended (rule 3.6.6).
 *
 * @param isFailure whether the rollout has to count it
 */
public record SlotObservation(Task task, SlotProgress progress, boolean isFailure) {

    /** Empty if the stored progress is up to date. A task that the orchestrator has stopped is no failure. */
    public static Optional<SlotObservation> of(SlotFacts facts, Task task) {
        if (!(facts.set().progress(task).or(() -> ofAddedSlot(facts, task))
                .orElse(null) instanceof SlotProgress progress)) {
            return Optional.empty();
        }
        Instant now = facts.now();
        // The clock of a former leader may have been ahead.
        boolean counts = progress.hasSince() && !Times.of(progress.getSince()).isAfter(now);
        SlotProgress.Builder next = counts ? progress.toBuilder() : progress.toBuilder().setSince(Times.of(now));
        boolean isEarly = now.isBefore(Times.of(next.getSince()).plus(UpdateRules.of(facts.service()).watch()));
        if (TaskStates.failsUpdate(task) && isEarly && !progress.getFailed()) {
            return Optional.of(new SlotObservation(task, next.setFailed(true).build(), true));
        }
        boolean isThrough =
                progress.hasSince() || ConditionRules.reported(task).isUp() || TaskStates.spendsAttempt(task)
                        || DataScheduling.isStopped(facts.view(), task);
        return !counts && isThrough ? Optional.of(new SlotObservation(task, next.build(), false)) : Optional.empty();
    }

    /** A slot that scaling has added joins the update when its tasks keep failing. It would hold the update at the gate for ever. */
    private static Optional<SlotProgress> ofAddedSlot(SlotFacts facts, Task task) {
        return facts.set().rollout()
                .filter(_ -> TaskStates.failsUpdate(task) && FirstFailure.idIn(task).isPresent()
                        && !facts.isOutdated(task)
                        && StopGate.limits(facts.service().getSpec()))
                .map(rollout -> SlotProgress.newBuilder().setRolloutId(rollout.getId()).build());
    }
}
