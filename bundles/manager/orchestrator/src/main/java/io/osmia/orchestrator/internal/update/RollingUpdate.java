package io.osmia.orchestrator.internal.update;

import io.osmia.data.DataScheduling;
import io.osmia.data.StopGate;
import io.osmia.model.Rebalance;
import io.osmia.model.Rejections;
import io.osmia.model.Succession;
import io.osmia.orchestrator.Revision;
import io.osmia.orchestrator.ServiceStops;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.start.RestartSupervisor;
import io.osmia.orchestrator.internal.task.Slot;
import io.osmia.orchestrator.internal.task.SlotCheck;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.orchestrator.internal.task.TaskFactory;
import io.osmia.settings.TaskReadiness;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.Interruptions;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The running update of one service (rules 3.6.5 to 3.6.7). It replaces the outdated slots in order, as many at a time
 * as the parallelism allows, and checks each slot again just before. It continues after changes of the service that do
 * not affect the tasks.
 */
final class RollingUpdate {

    /**
     * A slot that is being updated.
     *
     * @param task id of its new task
     * @param since start of the update delay; null while the new task is not ready
     */
    private record SlotProgress(String task, @Nullable Instant since) {}

    private static final Comparator<Task> BY_SPEC =
            Comparator.comparingLong((Task task) -> task.getSpecVersion().getIndex()).thenComparing(Task::getId);

    private final SlotCheck check;
    private final TaskFactory tasks;
    private final RestartSupervisor restarts;
    private final UpdateHolds holds;
    private final UpdateFailures failures;
    private final WaitingSlots waiting = new WaitingSlots();

    /**
     * Waiting slots with several tasks, left by an abandoned start-first update. This update has to stop their older
     * tasks.
     */
    private final NavigableSet<SlotKey> doubled = new TreeSet<>();

    private final SortedMap<SlotKey, SlotProgress> busy = new TreeMap<>();

    private Service service;
    private UpdateRules rules;
    private @Nullable Instant watchedSince;
    /** Whether all slots are updated at once, and one still prepares its successor; they then wait, to stop together. */
    private boolean gathering;
    private StopGate.Origin origin = StopGate.Origin.COMMAND;
    private boolean reviewed;
    private boolean over;

    RollingUpdate(
            Service service,
            Collection<Slot> dirty,
            SlotCheck check,
            TaskFactory tasks,
            RestartSupervisor restarts,
            UpdateHolds holds) {
        this.holds = holds;
        this.service = service;
        this.rules = UpdateRules.of(service);
        this.check = check;
        this.tasks = tasks;
        this.restarts = restarts;
        this.failures = new UpdateFailures();
        add(dirty);
    }

    private void add(Collection<Slot> dirty) {
        for (Slot slot : dirty) {
            SlotKey key = slot.key();
            if (!busy.containsKey(key) && waiting.add(slot)) {
                if (slot.tasks().size() > 1) {
                    doubled.add(key);
                }
                failures.expect();
                watchedSince = null;
            }
        }
    }

    /**
     * Takes over the slots in progress of the update that this one replaces, unless they are outdated again. Otherwise
     * a second update could take more slots down at a time than the parallelism allows.
     */
    void inherit(View view, RollingUpdate former) {
        former.busy.forEach((key, work) -> {
            // A slot that is being moved is not among the waiting ones even if it is outdated.
            if (work.since() == null && !waiting.contains(key) && !holds.isMoving(view, service, key)) {
                busy.put(key, work);
                failures.watch(work.task());
            }
        });
    }

    /**
     * Counts slots as in progress if their new task does not run yet and its update no longer exists: that of a former
     * leader, or a paused one. Such slots may have any number, since idle slots are updated first.
     */
    void adopt(View view, Collection<Slot> slots) {
        for (Slot slot : slots) {
            Task clean = check.clean(view, service, slot).orElse(null);
            if (clean != null && !waiting.contains(slot.key()) && !TaskReadiness.passes(clean)
                    && replaces(view, slot.key(), clean)) {
                busy.put(slot.key(), new SlotProgress(clean.getId(), null));
                failures.watch(clean.getId());
            }
        }
    }

    /** Whether the task's slot also has an outdated task, which a newly created slot does not. */
    private boolean replaces(View view, SlotKey key, Task task) {
        return others(SlotTasks.tasks(view, key), task).stream().anyMatch(t -> check.dirty(view, service, t));
    }

    /**
     * Continues the update of a former leader. The last slots before the first outdated one, up to the parallelism,
     * count as in progress, so that their delay and monitoring continue. Earlier slots count as updated.
     */
    void resume(View view, Collection<Slot> slots, Instant now) {
        List<Slot> done = slots.stream()
                .filter(slot -> waiting.areAllAfter(slot.key()))
                .filter(slot -> !busy.containsKey(slot.key()))
                .sorted(Comparator.comparing(Slot::key).reversed())
                .toList();
        for (Slot slot : done) {
            Optional<Task> clean = check.clean(view, service, slot);
            if (clean.isPresent()) {
                failures.expect();
            }
            if (clean.isPresent() && belowParallelism(view)) {
                Task task = clean.get();
                Instant since = TaskReadiness.passes(task) ? runningSince(task, now) : null;
                busy.put(slot.key(), new SlotProgress(task.getId(), since));
                failures.watch(task.getId(), since);
            }
        }
    }

    /** When the task began to run, but not later than now: the clock of the former leader may have been ahead. */
    private static Instant runningSince(Task task, Instant now) {
        Instant reported = TaskStates.reported(task);
        return reported.isAfter(now) ? now : reported;
    }

    /**
     * Whether this update can continue for the newer service: it has the same tasks, and is a rollback if this is one.
     */
    boolean continues(Service newer) {
        return Revision.sameTasks(service.getSpec(), newer.getSpec())
                && Rebalance.isUnderWay(service) == Rebalance.isUnderWay(newer)
                && rules.rollback() == UpdateRules.of(newer).rollback();
    }

    /** Continues with the newer service, and adds the slots that have become outdated. */
    void follow(Service newer, Collection<Slot> dirty) {
        service = newer;
        rules = UpdateRules.of(newer);
        add(dirty);
    }

    /** Checks a changed task of the service for a failure. */
    void observe(View view, Task task, Instant now) {
        failures.observe(task, rules, now);
        if (task.getSpec().equals(service.getSpec().getTask()) ? isCancelled(task) || Successors.endsOldTask(view, task)
                : TaskStates.desires(task, TaskState.READY)) {
            reviewed = false; // its slot may have an old task, although the update is done with it
        }
    }

    private static boolean isCancelled(Task task) {
        return !Succession.predecessorId(task).isEmpty() && !TaskStates.runnable(task)
                && !TaskStates.endedByItself(task);
    }

    boolean over() {
        return over;
    }

    /**
     * Whether to search once more for outdated slots after all known ones are done: nodes may have changed, or a new
     * task may have failed beside its old one. True only once until another new task runs, so that a task that always
     * fails cannot prolong the update for ever.
     */
    boolean asksForReview() {
        boolean asks = watchedSince != null && !reviewed;
        reviewed |= asks;
        return asks;
    }

    /** Returns the edits for all steps of the update that are possible now. */
    List<Edit> advance(View view, Instant now) {
        List<Edit> edits = new ArrayList<>();
        ServiceStops stops = new ServiceStops(view, service.getId());
        origin = stops.originOfUpdate();
        gathering = rules.slotsAtOnce(view, service) == 0
                && busy.values().stream().anyMatch(work -> Successors.isUnderWay(view, work.task()));
        List<SlotKey> inWork = List.copyOf(busy.keySet());
        inWork.forEach(key -> busy.computeIfPresent(key, (k, work) -> advanceSlot(view, k, work, now, edits)));
        int before = edits.size();
        doubled.removeIf(key -> !waiting.contains(key) || isSingle(view, key, edits));
        if (failures.tooMany(rules)) {
            over = true;
            SlotTasks.of(view, service).values().forEach(tasks -> leaveToOld(view, tasks, edits));
            edits.add(UpdateReport.failed(service, rules, failures.last()));
            return edits;
        }
        if (edits.size() > before) {
            return edits; // the view still has the retired tasks, so take() could keep one of them and stop the other
        }
        takeSlots(stops, now, edits);
        if (busy.isEmpty() && waiting.isEmpty()) {
            watch(now, edits);
        }
        return edits;
    }

    /** Begins as many slots as the parallelism, the dependencies and the gate allow, and shows in the status what the update waits for. */
    private void takeSlots(ServiceStops stops, Instant now, List<Edit> edits) {
        View view = stops.view();
        if (!mayTakeSlot(view)) {
            return;
        }
        if (holds.dependency(view, service).orElse(null) instanceof String reason) {
            UpdateReport.waiting(view, service, UpdateCode.AWAITING_DEPENDENCY, reason).ifPresent(edits::add);
            return;
        }
        boolean limited = stops.isLimited(origin);
        Optional<String> veto = Optional.empty();
        while (veto.isEmpty() && mayTakeSlot(view)) {
            veto = take(view, waiting.next(view, limited), now, edits);
        }
        // A slot whose new task has ended is taken again after each write of the status, so it must not change the status.
        if (!busy.isEmpty() && busy.values().stream()
                .allMatch(work -> view.get(Table.TASKS, work.task()) instanceof Task task && TaskStates.dead(task))) {
            return;
        }
        String reason = veto.filter(_ -> busy.isEmpty()).map("waiting for replicas: "::concat).orElse("");
        UpdateReport.waiting(view, service, UpdateCode.AWAITING_REPLICAS, reason).ifPresent(edits::add);
    }

    /** New tasks may need a quorum to get ready. So they do not hold up the slots that were unready before the update (rule 3.19.4). */
    private boolean mayTakeSlot(View view) {
        return !waiting.isEmpty() && (belowParallelism(view) || (busy.values().stream()
                .allMatch(work -> view.get(Table.TASKS, work.task()) instanceof Task task && runs(task)
                        && !TaskReadiness.passes(task))
                && waiting.firstIdle(view).isPresent()));
    }

    /**
     * Stops the slot's tasks that are older than its newest ready task. Returns false while a still newer task has
     * yet to run.
     */
    private boolean isSingle(View view, SlotKey key, List<Edit> edits) {
        List<Task> tasks = SlotTasks.wanted(view, key);
        Task newest = tasks.stream().filter(TaskReadiness::passes).max(BY_SPEC).orElse(null);
        if (newest == null) {
            return tasks.size() < 2;
        }
        List<Task> older = tasks.stream().filter(t -> BY_SPEC.compare(t, newest) < 0).toList();
        return holds.stops().retire(view, origin, older, newest, edits) && older.size() + 1 >= tasks.size();
    }

    /** Whether another slot may be updated now. The parallelism is unsigned, and 0 means no limit. */
    private boolean belowParallelism(View view) {
        long most = rules.slotsAtOnce(view, service);
        return most == 0 || Long.compareUnsigned(busy.size(), most) < 0;
    }

    /** When {@link #advance} is due by time alone; null if the update only waits for changes of tasks. */
    @Nullable
    Instant deadline() {
        if (watchedSince != null) {
            return watchedSince.plus(rules.watch());
        }
        return busy.values().stream()
                .map(SlotProgress::since)
                .flatMap(Stream::ofNullable)
                .min(Instant::compareTo)
                .map(since -> since.plus(rules.delay()))
                .orElse(null);
    }

    /** Advances a slot in progress, and returns its new state; null when the slot is done, or waits at the gate. */
    private @Nullable SlotProgress advanceSlot(View view, SlotKey key, SlotProgress work, Instant now,
            List<Edit> edits) {
        SlotProgress left = work.since() == null ? await(view, key, work, now, edits) : work;
        boolean done = left.since() != null && !now.isBefore(left.since().plus(rules.delay()));
        return done || waiting.contains(key) ? null : left;
    }

    private SlotProgress await(View view, SlotKey key, SlotProgress work, Instant now, List<Edit> edits) {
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
        if (task != null && TaskStates.isStarting(task)) {
            if (TaskStates.isBesidePredecessor(view, task)) {
                takeOver(view, new Slot(key, SlotTasks.wanted(view, key)), task, now, edits);
            } else if (canNoLongerStartFirst(view, service, task) && !holds.isMoving(view, service, key)) {
                // In a rebalance the running task is up to date, and is the one that stays.
                Task kept = check.clean(view, service, new Slot(key, SlotTasks.wanted(view, key))).orElse(task);
                retireOthers(view, key, kept, edits);
            }
            return TaskStates.runnable(task) ? work : awaitSuccessor(view, key, work, now);
        }
        if (task != null && (Rejections.byManager(task) || Interruptions.is(task.getStatus()))) {
            return awaitSuccessor(view, key, work, now);
        }
        // a task that is being moved from its node already has a successor, which must not be stopped
        if (task != null && runs(task) && TaskStates.runnable(task)) {
            retireOthers(view, key, task, edits);
        }
        return new SlotProgress(work.task(), now);
    }

    /** If its data have begun to count meanwhile, the node holds a prepared task back until the old one stops (rule 4.9.6). */
    private static boolean canNoLongerStartFirst(View view, Service service, Task task) {
        return TaskStates.desires(task, TaskState.RUNNING) && TaskStates.canTakeOver(task) && !runs(task)
                && DataScheduling.writers(view, service.getSpec()).stopsFirst();
    }

    /** A slot whose tasks may not stop waits again, so that unready slots can go first. Returns false then. */
    private boolean retireOthers(View view, SlotKey key, Task task, List<Edit> edits) {
        Slot slot = new Slot(key, SlotTasks.wanted(view, key));
        boolean retired = holds.stops().retire(view, origin, others(slot.tasks(), task), task, edits);
        if (!retired) {
            waiting.add(slot);
        }
        return retired;
    }

    /** Stops the predecessor of a task as soon as that task is prepared (rule 3.6.8). */
    private void takeOver(View view, Slot slot, Task next, Instant now, List<Edit> edits) {
        if (TaskStates.canTakeOver(next) && !gathering && !failures.tooMany(rules)
                && !TaskStates.onInvalidNode(view, next) && !holds.skips(view, service, slot, now)
                && retireOthers(view, slot.key(), next, edits)) {
            restarts.starts().add(next, others(SlotTasks.alive(view, slot.key()), next), Duration.ZERO, now);
        }
    }

    private static boolean runs(Task task) {
        return task.getStatus().getState() == TaskState.RUNNING;
    }

    private static List<Task> others(List<Task> tasks, Task task) {
        return tasks.stream().filter(t -> !t.getId().equals(task.getId())).toList();
    }

    private static List<String> ids(List<Task> tasks) {
        return tasks.stream().map(Task::getId).toList();
    }

    /** After a failure of the update, stops the slot's new tasks that are not ready, if an old task is. */
    private void leaveToOld(View view, List<Task> slot, List<Edit> edits) {
        List<Task> tasks = slot.stream().filter(TaskStates::runnable).toList();
        if (tasks.stream().anyMatch(t -> TaskReadiness.passes(t) && check.dirty(view, service, t))) {
            tasks.stream()
                    .filter(t -> !TaskReadiness.passes(t) && !check.dirty(view, service, t))
                    .forEach(t -> edits.add(TaskEdits.desire(t.getId(), TaskState.SHUTDOWN)));
        }
    }

    /**
     * Waits for the replacement of a new task that lost its node before it ran. The replacement is monitored for
     * failure too.
     */
    private SlotProgress awaitSuccessor(View view, SlotKey key, SlotProgress work, Instant now) {
        return SlotTasks.wanted(view, key).stream()
                .filter(t -> !check.dirty(view, service, t))
                .max(TaskStates.BY_TIME)
                .map(t -> {
                    failures.watch(t.getId());
                    return new SlotProgress(t.getId(), null);
                })
                .orElseGet(() -> new SlotProgress(work.task(), now));
    }

    /** Begins a waiting slot, or drops it if it needs no update now. Returns the veto of the gate if the slot has to wait on. */
    private Optional<String> take(View view, SlotKey key, Instant now, List<Edit> edits) {
        waiting.remove(key);
        Slot slot = restarts.rules().updatable(key, SlotTasks.tasks(view, key), service).orElse(null);
        if (slot == null || holds.skips(view, service, slot, now)) {
            return Optional.empty();
        }
        if (!check.dirty(view, service, slot)) {
            adopt(view, List.of(slot));
            return Optional.empty();
        }
        Optional<Task> clean = check.clean(view, service, slot);
        Optional<String> veto = holds.stops().veto(view, origin, stoppedFirst(view, slot));
        if (veto.isPresent()) {
            waiting.add(slot);
            return veto;
        }
        SlotProgress work =
                clean.map(task -> keep(view, slot, task, now, edits)).orElseGet(() -> replace(view, slot, now, edits));
        failures.watch(work.task());
        busy.put(key, work);
        return Optional.empty();
    }

    /** The tasks that the update of the slot stops before another one of its tasks gets ready. */
    private List<Task> stoppedFirst(View view, Slot slot) {
        boolean startsFirst = rules.startsFirst(view, service);
        if (check.clean(view, service, slot).orElse(null) instanceof Task clean) {
            return startsFirst && !TaskReadiness.passes(clean) && !TaskStates.isBesidePredecessor(view, clean)
                    ? List.of()
                    : others(slot.tasks(), clean);
        }
        // With start-first one task runs on. That of an intermediate version would be a third task in the slot.
        return slot.tasks().stream().filter(task -> startsFirst && runs(task)).max(TaskStates.BY_READINESS)
                .map(kept -> others(slot.tasks(), kept)).orElse(slot.tasks());
    }

    /** Updates a slot that already has an up-to-date task beside outdated ones. */
    private SlotProgress keep(View view, Slot slot, Task clean, Instant now, List<Edit> edits) {
        boolean waits = !TaskStates.desires(clean, TaskState.RUNNING);
        if (TaskStates.isBesidePredecessor(view, clean)) {
            takeOver(view, slot, clean, now, edits);
        } else if (!rules.startsFirst(view, service)) {
            if (!TaskStates.canTakeOver(clean) && Successors.predecessor(view, service, slot).isPresent()) {
                return replace(view, slot, now, edits);
            }
            if (retireOthers(view, slot.key(), clean, edits) && waits) {
                restarts.starts().add(clean, others(SlotTasks.alive(view, slot.key()), clean), Duration.ZERO, now);
            }
        } else if (TaskReadiness.passes(clean)) {
            retireOthers(view, slot.key(), clean, edits); // a task that hangs in its start causes no further step
        } else if (waits && !restarts.starts().contains(clean.getId())) {
            restarts.starts().add(clean, List.of(), Duration.ZERO, now);
        }
        return new SlotProgress(clean.getId(), null);
    }

    private SlotProgress replace(View view, Slot slot, Instant now, List<Edit> edits) {
        Task made = tasks.make(view, service, slot.key(), TaskState.READY);
        if (rules.startsFirst(view, service)) {
            create(view, made, stoppedFirst(view, slot), edits);
            restarts.starts().add(made, List.of(), Duration.ZERO, now);
        } else {
            Successors.predecessor(view, service, slot).ifPresentOrElse(
                    old -> create(view, Succession.linked(made, old.getId()), others(slot.tasks(), old), edits),
                    () -> create(view, made, slot.tasks(), edits));
            restarts.starts().add(made, SlotTasks.alive(view, slot.key()), Duration.ZERO, now);
        }
        return new SlotProgress(made.getId(), null);
    }

    /** {@link #take} has asked the gate about the replaced tasks, so it can refuse them only in the transaction. */
    private void create(View view, Task task, List<Task> replaced, List<Edit> edits) {
        holds.stops().attempt(view, origin, replaced, () -> List.of(TaskEdits.replace(ids(replaced), task)), edits);
    }

    /** Completes the update when the monitor period after the last slot has passed. */
    private void watch(Instant now, List<Edit> edits) {
        if (watchedSince == null) {
            watchedSince = now;
        }
        if (!now.isBefore(watchedSince.plus(rules.watch()))) {
            over = true;
            edits.add(UpdateReport.completed(service, rules.rollback()));
        }
    }
}
