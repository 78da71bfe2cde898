package io.osmia.orchestrator.queries;

import io.osmia.orchestrator.DirtyCheck;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.slot.PlannedStops;
import io.osmia.orchestrator.internal.slot.SetPolicy;
import io.osmia.orchestrator.internal.slot.SlotFacts;
import io.osmia.orchestrator.internal.slot.SlotPlan;
import io.osmia.orchestrator.internal.slot.SlotPlanner;
import io.osmia.orchestrator.internal.slot.UpdateNeed;
import io.osmia.orchestrator.internal.start.LostNodes;
import io.osmia.orchestrator.internal.task.SlotCheck;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.scheduler.PlacementRules;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.Optional;

/** Explains a slot by the orchestrator's own plan for it (rule 3.4.1). */
public record SlotReasons(View view, PlacementRules placement, Instant now) {

    /** Why the task's slot waits; empty if it does not, or if the task is not meant to run. */
    public Optional<String> of(Task task) {
        if (!TaskStates.runnable(task) || !(view.get(Table.SERVICES, task.getServiceId()) instanceof Service service)) {
            return Optional.empty();
        }
        SetPolicy.Parts parts =
                new SetPolicy.Parts(new SlotCheck(DirtyCheck.of(placement)), placement::check, new LostNodes());
        return SetPolicy.all(view, service, parts, now).stream().map(policy -> policy.slot(SlotKey.of(service, task)))
                .filter(facts -> facts.wanted().stream().anyMatch(wanted -> wanted.getId().equals(task.getId())))
                .findFirst().map(this::reason).filter(reason -> !reason.isEmpty());
    }

    private String reason(SlotFacts facts) {
        SlotPlan plan = SlotPlanner.decide(facts, false);
        if (plan.reason().isEmpty() && facts.set().rollout().isPresent()
                && UpdateNeed.of(facts) instanceof UpdateNeed.Admission) {
            return "the task is outdated, and waits for its turn in the update";
        }
        return new PlannedStops().take(view, plan).orElse(plan.reason());
    }
}
