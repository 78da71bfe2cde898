package io.osmia.orchestrator.internal.slot;

import io.osmia.model.StopCause;
import io.osmia.orchestrator.internal.start.Hold;
import io.osmia.wire.osmia.TaskOrigin;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * The decision for one slot. Its actions are written together or not at all.
 *
 * @param reason why the slot waits, as a sentence about its tasks; empty if it does not
 * @param due when time alone changes the decision; {@link Instant#MAX} for never
 */
public record SlotPlan(List<Action> actions, String reason, Instant due, Concern concern) {

    public sealed interface Action {}

    /**
     * @param version the service with the spec of the new task
     * @param former the task from which it takes the count of restarts
     * @param beside whether it is prepared beside the task that it replaces, and starts after that one has stopped
     */
    public record Create(Service version, TaskOrigin origin, Task former, boolean beside) implements Action {}

    public record Start(Task task) implements Action {}

    /** @param successor passes a longer grace period on to the task (rule 2.8); the task itself if there is none */
    public record Stop(Task task, StopCause cause, Task successor) implements Action {

        Stop(Task task, StopCause cause) {
            this(task, cause, task);
        }
    }

    /** Changes the origin of a task. */
    public record Note(Task task, TaskOrigin origin) implements Action {}

    /** Makes the task the candidate of the one that this plan creates. */
    public record Relink(Task task) implements Action {}

    /** Ends a task whose node cannot report its end. */
    public record Orphan(Task task) implements Action {}

    /** Which commits can change the decision. Each value includes those before it. */
    public enum Concern {
        /** Those that end a task of the slot, or change its node or its service. */
        FAILURES,
        /** Those of the slot's tasks, and of all objects other than tasks. */
        SLOT,
        /** Those of the service's other tasks. */
        SERVICE,
        CLUSTER
    }

    static final SlotPlan REST = new SlotPlan(List.of(), "", Instant.MAX, Concern.FAILURES);

    static SlotPlan of(Action... actions) {
        return of(List.of(actions));
    }

    static SlotPlan of(List<? extends Action> actions) {
        return new SlotPlan(List.copyOf(actions), "", Instant.MAX, Concern.SLOT);
    }

    static SlotPlan waiting(String reason) {
        return waiting(reason, Instant.MAX);
    }

    static SlotPlan waiting(String reason, Instant due) {
        return new SlotPlan(List.of(), reason, due, Concern.SLOT);
    }

    static SlotPlan waiting(Hold hold) {
        return new SlotPlan(List.of(), hold.reason(), hold.until(), hold.byData() ? Concern.CLUSTER : Concern.SLOT);
    }

    static SlotPlan waitingForOthers(String reason) {
        return new SlotPlan(List.of(), reason, Instant.MAX, Concern.SERVICE);
    }

    /** This plan if it has actions. Otherwise the other one, with the waits of both and the first reason. */
    SlotPlan or(Supplier<SlotPlan> next) {
        if (!actions.isEmpty()) {
            return this;
        }
        SlotPlan other = next.get();
        return new SlotPlan(other.actions, reason.isEmpty() ? other.reason : reason,
                Collections.min(List.of(due, other.due)),
                Collections.max(List.of(concern, other.concern)));
    }

    /** Whether the plan stops the last of the slot's wanted tasks, and creates no successor. */
    public boolean vacates(SlotFacts slot) {
        int stops = all(Stop.class).size();
        return stops > 0 && all(Create.class).isEmpty() && stops == slot.wanted().size();
    }

    <A extends Action> List<A> all(Class<A> kind) {
        return actions.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
