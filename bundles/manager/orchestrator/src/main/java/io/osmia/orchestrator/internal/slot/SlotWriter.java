package io.osmia.orchestrator.internal.slot;

import io.osmia.availability.StopGate;
import io.osmia.model.FirstFailure;
import io.osmia.model.Restarts;
import io.osmia.model.StopCause;
import io.osmia.model.Succession;
import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.slot.SlotPlan.Action;
import io.osmia.orchestrator.internal.slot.SlotPlan.Create;
import io.osmia.orchestrator.internal.slot.SlotPlan.Note;
import io.osmia.orchestrator.internal.slot.SlotPlan.Orphan;
import io.osmia.orchestrator.internal.slot.SlotPlan.Relink;
import io.osmia.orchestrator.internal.slot.SlotPlan.Start;
import io.osmia.orchestrator.internal.slot.SlotPlan.Stop;
import io.osmia.orchestrator.internal.task.Origins;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.orchestrator.internal.task.TaskFactory;
import io.osmia.settings.OneShots;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.loop.Edit;
import io.osmia.wire.osmia.TaskOrigin;
import io.osmia.wire.osmia.TaskOrigin.Cause;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Optional;

/** Turns the plan for a slot into one transaction. The gate decides there once more, since another loop may stop a task in between. */
public record SlotWriter(TaskFactory tasks, PlannedStops stops) {

    /** Adds the edit for the plan. Returns the plan, or one that waits at the gate. */
    public SlotPlan write(SlotFacts facts, SlotPlan plan, List<Edit> edits) {
        if (plan.actions().isEmpty()) {
            return plan;
        }
        if (stops.take(facts.view(), plan).orElse(null) instanceof String veto) {
            return SlotPlan.waitingForOthers(veto);
        }
        Optional<Task> created = plan.all(Create.class).stream().findFirst().map(create -> make(facts, create));
        edits.add(
                Edit.of("plan for the slot of task", facts.tasks().getFirst().getId(), tx -> apply(tx, plan, created)));
        return plan;
    }

    private Task make(SlotFacts facts, Create create) {
        TaskOrigin origin = create.origin();
        Task former = create.former();
        boolean isPlanned = origin.getCause() == Cause.UPDATE || origin.getCause() == Cause.DRAIN;
        boolean startsAtOnce =
                isPlanned && !create.beside() && origin.getAfterTaskIdsCount() == 0 && !origin.hasDelayedSince();
        Task task = Origins.with(tasks.make(facts.view(), create.version(), facts.key(),
                startsAtOnce ? TaskState.RUNNING : TaskState.READY), origin);
        if (create.beside()) {
            task = Succession.linked(task, origin.getReplacedTaskId());
        }
        boolean isRetry = isPlanned && !former.getId().equals(origin.getReplacedTaskId());
        if (origin.getCause() == Cause.DRAIN && !isRetry && !create.beside()) {
            facts.set().moveBegun();
        } else if (origin.getCause() != Cause.EVICTION && (isRetry || origin.getCause() != Cause.UPDATE)
                && task.getSpec().equals(former.getSpec())) {
            task = Restarts.with(task, Restarts.of(former) + (TaskStates.spendsAttempt(former) ? 1 : 0));
        }
        return origin.getCause() == Cause.EVICTION ? task
                : FirstFailure.linked(task, former, hasFailed(former), facts.now());
    }

    /** A rejection counts, and so does exit code 0 of a task that is meant to keep running. */
    private static boolean hasFailed(Task task) {
        return StopCause.OWN_END.explains(task) && !OneShots.hasSucceeded(task)
                && (task.getStatus().getState() != TaskState.COMPLETE || TaskFacts.hasEndedEarly(task));
    }

    private static void apply(Tx tx, SlotPlan plan, Optional<Task> created) {
        for (Stop stop : plan.all(Stop.class)) {
            if (tx.get(Table.TASKS, stop.task().getId()) instanceof Task stored
                    && StopGate.veto(tx, stop.cause(), List.of(stored)).isPresent()) {
                return;
            }
        }
        for (Action action : plan.actions()) {
            switch (action) {
                case Stop stop ->
                    TaskEdits.retire(stop.task(), created.orElse(stop.successor()), stop.cause()).apply(tx);
                case Create _ -> TaskEdits.create(created.orElseThrow()).apply(tx);
                case Start(Task task) -> TaskEdits.start(task.getId()).apply(tx);
                case Note(Task task, TaskOrigin origin) -> Origins.write(tx, task.getId(), origin);
                case Relink(Task task) -> Origins.write(tx, task.getId(),
                        Origins.of(task).toBuilder().setReplacedTaskId(created.orElseThrow().getId()).build());
                case Orphan(Task task) -> TaskEdits.orphan(task.getId(), "given up with its volumes").apply(tx);
            }
        }
    }
}
