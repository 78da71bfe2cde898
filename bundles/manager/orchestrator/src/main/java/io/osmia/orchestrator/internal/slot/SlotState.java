package io.osmia.orchestrator.internal.slot;

import io.osmia.model.Succession;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.start.Hold;
import io.osmia.orchestrator.internal.start.RestartRules;
import io.osmia.orchestrator.internal.task.Jobs;
import io.osmia.orchestrator.internal.task.Origins;
import io.osmia.wire.osmia.TaskOrigin;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The tasks of one slot that are meant to run, in one set of a staged update. */
public sealed interface SlotState {

    /** The diff of the service decides whether the slot gets a task. */
    record Empty() implements SlotState {}

    /** The last task has ended, and the restart policy starts no other. */
    record GivenUp(Task task) implements SlotState {}

    /** The only task has not been told to start. */
    record Waiting(Task task) implements SlotState {}

    record Settled(Task task) implements SlotState {}

    /** The only task stays although its node or engine is away. */
    record Held(Task task, Hold hold) implements SlotState {}

    /** @param surplus further tasks, which the promotion of a canary can leave */
    record Replacing(Task current, Task candidate, List<Task> surplus) implements SlotState {

        /** Whether the candidate is only prepared, and starts after the current task has stopped (rule 3.6.8). */
        public boolean stopsFirst() {
            return Succession.predecessorId(candidate).equals(current.getId());
        }

        /** Whether the candidate is for a drain or the restart of the slot, and not for an update. */
        public boolean isMove() {
            return Origins.of(candidate).getCause() != TaskOrigin.Cause.UPDATE;
        }

        boolean isLinked() {
            return replaces(candidate, current);
        }
    }

    static SlotState classify(SlotFacts facts) {
        List<Task> wanted = facts.wanted();
        if (wanted.isEmpty()) {
            return RestartRules.updatable(facts.key(), facts.tasks(), facts.service())
                    .filter(_ -> !Jobs.is(facts.service()))
                    .<SlotState>map(slot -> new GivenUp(slot.tasks().getFirst())).orElse(new Empty());
        }
        if (wanted.size() > 1) {
            return replacing(facts, wanted);
        }
        Task task = wanted.getFirst();
        if (facts.hold(task).orElse(null) instanceof Hold hold) {
            return new Held(task, hold);
        }
        return task.getDesiredStateValue() < TaskState.RUNNING_VALUE ? new Waiting(task) : new Settled(task);
    }

    /** Tasks that meet without an origin, such as a promoted canary and its old task, are ordered once; the plan then stores that. */
    private static Replacing replacing(SlotFacts facts, List<Task> wanted) {
        Task one = wanted.getFirst();
        Task other = wanted.getLast();
        if (wanted.size() == 2 && replaces(one, other) != replaces(other, one)) {
            return replaces(one, other) ? new Replacing(other, one, List.of()) : new Replacing(one, other, List.of());
        }
        List<Task> rest = new ArrayList<>(wanted);
        Task candidate = Collections.max(rest,
                Comparator.comparing((Task task) -> !facts.isOutdated(task)).thenComparing(TaskStates.BY_CREATION));
        rest.remove(candidate);
        Task current = Collections.max(rest, Comparator.comparing((Task task) -> facts.hold(task).isPresent())
                .thenComparing(facts::isUp).thenComparing(facts::isWorking).thenComparing(TaskStates.BY_CREATION));
        rest.remove(current);
        return new Replacing(current, candidate, List.copyOf(rest));
    }

    private static boolean replaces(Task candidate, Task current) {
        return Origins.of(candidate).getReplacedTaskId().equals(current.getId());
    }
}
