package io.osmia.orchestrator.internal.update;

import io.osmia.model.FirstFailure;
import io.osmia.model.StopCause;
import io.osmia.model.Succession;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.start.DelayedStarts;
import io.osmia.orchestrator.internal.task.Slot;
import io.osmia.orchestrator.internal.task.SlotCheck;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.orchestrator.internal.task.TaskFactory;
import io.osmia.settings.ConditionRules;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.Interruptions;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The steps that replace the tasks of one slot (rules 3.6.5, 3.6.8), in one state of the store. {@link RollingUpdate} chooses the slots. */
final class SlotSteps {
    /**
     * One call of {@link RollingUpdate#advance}.
     *
     * @param gathering whether all slots are updated at once, and one still prepares its successor; they then wait, to stop together
     * @param edits collects the edits of all steps
     */
    record Round(View view, Instant now, StopCause cause, boolean gathering, List<Edit> edits) {}

    private static final Comparator<Task> BY_SPEC =
            Comparator.comparingLong((Task task) -> task.getSpecVersion().getIndex()).thenComparing(Task::getId);

    private final SlotCheck check;
    private final TaskFactory factory;
    private final DelayedStarts starts;
    private final UpdateHolds holds;
    private final Service service;
    private final UpdateRules rules;
    private final UpdateFailures failures;
    private final Consumer<Slot> refused;
    private final Round round;
    private final View view;
    private final Instant now;

    /** @param refused gets each slot whose tasks the gate does not let stop */
    SlotSteps(UpdateParts parts, Service service, UpdateFailures failures, Consumer<Slot> refused, Round round) {
        this.check = parts.check();
        this.factory = parts.tasks();
        this.starts = parts.restarts().starts();
        this.holds = parts.holds();
        this.service = service;
        this.rules = UpdateRules.of(service);
        this.failures = failures;
        this.refused = refused;
        this.round = round;
        this.view = round.view();
        this.now = round.now();
    }

    /** Why the gate does not let the slot {@link #begin}. */
    Optional<String> veto(Slot slot) {
        return holds.stops().veto(view, round.cause(), stoppedFirst(slot));
    }

    SlotProgress begin(Slot slot) {
        SlotProgress work =
                check.clean(view, service, slot).map(task -> keep(slot, task)).orElseGet(() -> replace(slot));
        failures.watch(work.task());
        return work;
    }

    /** The tasks that the update of the slot stops before another one of its tasks gets ready. */
    private List<Task> stoppedFirst(Slot slot) {
        boolean startsFirst = rules.startsFirst(view, service);
        if (check.clean(view, service, slot).orElse(null) instanceof Task clean) {
            return startsFirst && !ConditionRules.reported(clean).isUp() && !TaskStates.isBesidePredecessor(view, clean)
                    ? List.of()
                    : others(slot.tasks(), clean);
        }
        // With start-first one task runs on. That of an intermediate version would be a third task in the slot.
        return slot.tasks().stream().filter(task -> startsFirst && ConditionRules.reported(task).isWorking())
                .max(TaskStates.BY_READINESS)
                .map(kept -> others(slot.tasks(), kept)).orElse(slot.tasks());
    }

    /** Updates a slot that already has an up-to-date task beside outdated ones. */
    private SlotProgress keep(Slot slot, Task clean) {
        boolean waits = !TaskStates.desires(clean, TaskState.RUNNING);
        if (TaskStates.isBesidePredecessor(view, clean)) {
            takeOver(slot, clean);
        } else if (!rules.startsFirst(view, service)) {
            if (!TaskStates.canTakeOver(clean) && Successors.predecessor(view, service, slot).isPresent()) {
                return replace(slot);
            }
            if (retireOthers(slot.key(), clean) && waits) {
                starts.add(clean, others(SlotTasks.alive(view, slot.key()), clean), Duration.ZERO, now);
            }
        } else if (ConditionRules.reported(clean).isUp()) {
            retireOthers(slot.key(), clean); // a task that hangs in its start causes no further step
        } else if (waits && !starts.contains(clean.getId())) {
            starts.add(clean, List.of(), Duration.ZERO, now);
        }
        return new SlotProgress(clean.getId(), null);
    }

    private SlotProgress replace(Slot slot) {
        Task fresh = factory.make(view, service, slot.key(), TaskState.READY);
        Task made = slot.tasks().stream().max(TaskStates.BY_CREATION).map(old -> FirstFailure.linked(fresh, old, now))
                .orElse(fresh);
        if (rules.startsFirst(view, service)) {
            create(made, stoppedFirst(slot));
            starts.add(made, List.of(), Duration.ZERO, now);
        } else {
            Successors.predecessor(view, service, slot).ifPresentOrElse(
                    old -> create(Succession.linked(made, old.getId()), others(slot.tasks(), old)),
                    () -> create(made, slot.tasks()));
            starts.add(made, SlotTasks.alive(view, slot.key()), Duration.ZERO, now);
        }
        return new SlotProgress(made.getId(), null);
    }

    /** {@link #veto} has asked the gate about the replaced tasks, so it can refuse them only in the transaction. */
    private void create(Task task, List<Task> replaced) {
        holds.stops().attempt(view, round.cause(), replaced,
                () -> List.of(TaskEdits.replace(replaced, task, round.cause())), round.edits());
    }

    /** The next step of a slot whose new task has not been ready yet. */
    SlotProgress await(SlotKey key, SlotProgress work) {
        Task task = view.get(Table.TASKS, work.task());
        if (task != null) {
            failures.observe(task, rules, now);
        }
        if (task != null && DataScheduling.isStopped(view, task)) {
            return new SlotProgress(work.task(), now);
        }
        if (task != null && isCancelled(task) && Successors.isPredecessorRestarting(SlotTasks.tasks(view, key), task)) {
            return work; // otherwise the restarted task would be replaced at once, as one that does not run
        }
        if (task != null && !TaskStates.dead(task) && !ConditionRules.reported(task).isUp()) {
            if (TaskStates.isBesidePredecessor(view, task)) {
                takeOver(new Slot(key, SlotTasks.wanted(view, key)), task);
            } else if (canNoLongerStartFirst(task) && !holds.isMoving(view, service, key)) {
                // In a rebalance the running task is up to date, and is the one that stays.
                Task kept = check.clean(view, service, new Slot(key, SlotTasks.wanted(view, key))).orElse(task);
                retireOthers(key, kept);
            }
            return TaskStates.runnable(task) ? work : awaitSuccessor(key, work);
        }
        if (task != null && TaskStates.dead(task)
                && (!TaskStates.endedByItself(task) || Interruptions.is(task.getStatus()))) {
            return awaitSuccessor(key, work);
        }
        // a task that is being moved from its node already has a successor, which must not be stopped
        if (task != null && ConditionRules.reported(task).isUp()) {
            retireOthers(key, task);
        }
        return new SlotProgress(work.task(), now);
    }

    /**
     * Waits for the replacement of a new task that was stopped, or lost its node, before it was ready. The replacement
     * is monitored for failure too.
     */
    private SlotProgress awaitSuccessor(SlotKey key, SlotProgress work) {
        return SlotTasks.wanted(view, key).stream()
                .filter(t -> !check.dirty(view, service, t))
                .max(TaskStates.BY_TIME)
                .map(t -> {
                    failures.watch(t.getId());
                    SlotProgress next = new SlotProgress(t.getId(), null);
                    // A task that is ready already causes no further step.
                    return ConditionRules.reported(t).isUp() ? await(key, next) : next;
                })
                .orElseGet(() -> new SlotProgress(work.task(), now));
    }

    /** If its data have begun to count meanwhile, the node holds a prepared task back until the old one stops (rule 4.9.6). */
    private boolean canNoLongerStartFirst(Task task) {
        return TaskStates.desires(task, TaskState.RUNNING) && TaskStates.canTakeOver(task)
                && !ConditionRules.reported(task).isWorking()
                && DataScheduling.writers(view, service.getSpec()).stopsFirst();
    }

    /** Stops the predecessor of a task as soon as that task is prepared (rule 3.6.8). */
    private void takeOver(Slot slot, Task next) {
        if (TaskStates.canTakeOver(next) && !round.gathering() && !failures.tooMany(rules)
                && !TaskStates.onInvalidNode(view, next) && !holds.skips(view, service, slot, now)
                && retireOthers(slot.key(), next)) {
            starts.add(next, others(SlotTasks.alive(view, slot.key()), next), Duration.ZERO, now);
        }
    }

    /** A slot whose tasks may not stop waits again, so that unready slots can go first. Returns false then. */
    private boolean retireOthers(SlotKey key, Task task) {
        Slot slot = new Slot(key, SlotTasks.wanted(view, key));
        boolean retired = holds.stops().retire(view, round.cause(), others(slot.tasks(), task), task, round.edits());
        if (!retired) {
            refused.accept(slot);
        }
        return retired;
    }

    /**
     * Stops the slot's tasks that are older than its newest ready task. Returns false while a still newer task has
     * yet to run.
     */
    boolean isSingle(SlotKey key) {
        List<Task> tasks = SlotTasks.wanted(view, key);
        Task newest = tasks.stream().filter(task -> ConditionRules.reported(task).isUp()).max(BY_SPEC).orElse(null);
        if (newest == null) {
            return tasks.size() < 2;
        }
        List<Task> older = tasks.stream().filter(t -> BY_SPEC.compare(t, newest) < 0).toList();
        return holds.stops().retire(view, round.cause(), older, newest, round.edits())
                && older.size() + 1 >= tasks.size();
    }

    /** After a failure of the update, stops the slot's new tasks that are not ready, if an old task is. */
    void leaveToOld(List<Task> slot) {
        List<Task> tasks = slot.stream().filter(TaskStates::runnable).toList();
        if (tasks.stream().anyMatch(t -> ConditionRules.reported(t).isUp() && check.dirty(view, service, t))) {
            tasks.stream()
                    .filter(t -> !ConditionRules.reported(t).isUp() && !check.dirty(view, service, t))
                    .forEach(t -> round.edits().add(TaskEdits.shutDown(t.getId(), StopCause.CANCELLED)));
        }
    }

    static boolean isCancelled(Task task) {
        return !Succession.predecessorId(task).isEmpty() && !TaskStates.runnable(task)
                && !TaskStates.endedByItself(task);
    }

    static List<Task> others(List<Task> tasks, Task task) {
        return tasks.stream().filter(t -> !t.getId().equals(task.getId())).toList();
    }
}
