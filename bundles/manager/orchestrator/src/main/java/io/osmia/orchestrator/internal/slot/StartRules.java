package io.osmia.orchestrator.internal.slot;

import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.slot.SlotPlan.Note;
import io.osmia.orchestrator.internal.slot.SlotPlan.Start;
import io.osmia.orchestrator.internal.task.StopGracePeriod;
import io.osmia.settings.StopDelay;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.TaskOrigin;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Starts a task with the desired state READY. It waits for its restart delay and, at the same time, for the former tasks of its slot
 * to stop (rule 3.4.4).
 *
 * <p>A task on a DOWN node may still run. Its replacement waits as long as it has no node itself: a desired state cannot be taken back,
 * and the node that it gets may be the returning one. It also waits while the service keeps that task (rule 3.13.3).
 */
public final class StartRules {

    /** How long a replacement waits for a task that does not stop. */
    public static final Duration OLD_TASK_TIMEOUT = Duration.ofSeconds(60);

    private StartRules() {}

    static SlotPlan decide(SlotFacts facts, Task task) {
        if (!TaskStates.desires(task, TaskState.READY)) {
            return SlotPlan.REST;
        }
        TaskOrigin origin = facts.origin(task).build();
        SlotPlan stopping = awaitFormer(facts, task, origin);
        SlotPlan waits = stopping.or(() -> awaitDelay(facts, task));
        return waits.equals(SlotPlan.REST) ? SlotPlan.of(new Start(task)) : waits;
    }

    /** {@link SlotPlan#REST} once the delay has passed. The clock of a former leader may have been ahead. */
    static SlotPlan awaitDelay(SlotFacts facts, Task task) {
        TaskOrigin.Builder origin = facts.origin(task);
        if (!origin.hasDelayedSince() || !TaskStates.desires(task, TaskState.READY)) {
            return SlotPlan.REST;
        }
        if (Times.of(origin.getDelayedSince()).isAfter(facts.now())) {
            return SlotPlan.of(new Note(task, origin.setDelayedSince(Times.of(facts.now())).build()));
        }
        Instant end = Times.of(origin.getDelayedSince()).plus(Times.of(origin.getDelay()));
        return facts.now().isBefore(end)
                ? SlotPlan.waiting("task " + task.getId() + " waits for the restart delay", end)
                : SlotPlan.REST;
    }

    private static SlotPlan awaitFormer(SlotFacts facts, Task task, TaskOrigin origin) {
        View view = facts.view();
        List<Task> former =
                facts.alive().stream().filter(other -> origin.getAfterTaskIdsList().contains(other.getId())).toList();
        List<Task> stopping = former.stream().filter(other -> !TaskStates.unreachable(view, other)).toList();
        Optional<SlotPlan> unlimited = awaitKept(facts, former);
        if (unlimited.isEmpty() && stopping.size() < former.size() && task.getNodeId().isEmpty()) {
            unlimited = Optional.of(SlotPlan.waiting("task " + task.getId() + " waits for a node"));
        }
        if (unlimited.isPresent()) {
            return origin.hasWaitingSince()
                    ? SlotPlan.of(new Note(task, origin.toBuilder().clearWaitingSince().build()))
                    : unlimited.get();
        }
        if (stopping.isEmpty()) {
            return SlotPlan.REST;
        }
        if (!origin.hasWaitingSince() || Times.of(origin.getWaitingSince()).isAfter(facts.now())) {
            return SlotPlan.of(new Note(task, origin.toBuilder().setWaitingSince(Times.of(facts.now())).build()));
        }
        Instant end = Times.of(origin.getWaitingSince()).plus(timeLimit(facts, task, stopping));
        return facts.now().isBefore(end) ? SlotPlan.waiting(
                "task " + task.getId() + " waits until task " + stopping.getFirst().getId() + " has stopped", end)
                : SlotPlan.REST;
    }

    /** Empty unless the service keeps one of the tasks on a lost node. */
    static Optional<SlotPlan> awaitKept(SlotFacts facts, List<Task> former) {
        return former.stream().flatMap(other -> facts.hold(other)
                .map(hold -> hold
                        .because("the slot waits for task " + other.getId() + ", which may still run on its lost node"))
                .stream())
                .findFirst().map(SlotPlan::waiting);
    }

    /** The old tasks get the new one's grace period if that is longer, and it begins after their stop delay (rule 5.7). */
    private static Duration timeLimit(SlotFacts facts, Task task, List<Task> stopping) {
        return StopGracePeriod.over(Stream.concat(stopping.stream(), Stream.of(task)).toList(), OLD_TASK_TIMEOUT)
                .plus(StopDelay.of(facts.service().getSpec()).minus(StopDelay.USUAL));
    }
}
