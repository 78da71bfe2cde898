package io.osmia.orchestrator.internal.update;

import io.osmia.model.Rebalance;
import io.osmia.model.Restarts;
import io.osmia.orchestrator.Revision;
import io.osmia.orchestrator.ServiceStops;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.task.Slot;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.orchestrator.internal.update.SlotSteps.Round;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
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
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The running update of one service (rules 3.6.5 to 3.6.7). It replaces the outdated slots in order, as many at a time
 * as the parallelism allows, and checks each slot again just before. It continues after changes of the service that do
 * not affect the tasks. {@link SlotSteps} has the steps within a slot.
 */
final class RollingUpdate {

    private final UpdateParts parts;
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

    private boolean reviewed;
    private boolean over;
    /** False while it only removes second tasks, as after a failure during a drain. Failures then say nothing about the spec. */
    private boolean changesTasks;

    RollingUpdate(View view, Service service, Collection<Slot> dirty, UpdateParts parts) {
        this.parts = parts;
        this.service = service;
        this.rules = UpdateRules.of(service);
        this.failures = new UpdateFailures();
        this.changesTasks = service.hasUpdateStatus() && !Updates.hasCompleted(service);
        add(view, dirty);
    }

    private void add(View view, Collection<Slot> dirty) {
        for (Slot slot : dirty) {
            changesTasks =
                    changesTasks || slot.tasks().stream().anyMatch(task -> parts.check().dirty(view, service, task));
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
            if (work.since() == null && !waiting.contains(key) && !parts.holds().isMoving(view, service, key)) {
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
        adopt(view, slots, (key, task) -> replaces(view, key, task));
    }

    /** @param isNew whether the update has given the slot this task, or one before it */
    private void adopt(View view, Collection<Slot> slots, BiPredicate<SlotKey, Task> isNew) {
        for (Slot slot : slots) {
            Task clean = parts.check().clean(view, service, slot).orElse(null);
            if (clean != null && !waiting.contains(slot.key()) && !ConditionRules.reported(clean).isUp()
                    && isNew.test(slot.key(), clean)) {
                busy.put(slot.key(), new SlotProgress(clean.getId(), null));
                failures.watch(clean.getId());
            }
        }
    }

    /** Whether the task's slot also has an outdated task, which a newly created slot does not. */
    private boolean replaces(View view, SlotKey key, Task task) {
        return SlotSteps.others(SlotTasks.tasks(view, key), task).stream()
                .anyMatch(t -> parts.check().dirty(view, service, t));
    }

    /**
     * Continues the update of a former leader, or one that a deployment has resumed. The last slots before the first outdated
     * one, up to the parallelism, count as in progress, so that their delay and monitoring continue. Earlier slots count as updated.
     */
    void resume(View view, Collection<Slot> slots, Instant now) {
        if (!rules.rollback()) {
            // The restarts of a new version push the outdated task out of the slot's history. A rollback cannot use their
            // number, since the slots that were never updated have its version too.
            adopt(view, slots, (_, task) -> Restarts.of(task) > 0);
        }
        List<Slot> done = slots.stream()
                .filter(slot -> waiting.areAllAfter(slot.key()))
                .filter(slot -> !busy.containsKey(slot.key()))
                .sorted(Comparator.comparing(Slot::key).reversed())
                .toList();
        for (Slot slot : done) {
            Optional<Task> clean = parts.check().clean(view, service, slot);
            if (clean.isPresent()) {
                failures.expect();
            }
            if (clean.isPresent() && belowParallelism(view)) {
                Task task = clean.get();
                Instant since = ConditionRules.reported(task).isUp() ? runningSince(task, now) : null;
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
    void follow(View view, Service newer, Collection<Slot> dirty) {
        service = newer;
        rules = UpdateRules.of(newer);
        add(view, dirty);
    }

    /** Checks a changed task of the service for a failure. */
    void observe(View view, Task task, Instant now) {
        failures.observe(task, rules, now);
        if (task.getSpec().equals(service.getSpec().getTask())
                ? SlotSteps.isCancelled(task) || Successors.endsOldTask(view, task)
                : TaskStates.desires(task, TaskState.READY)) {
            reviewed = false; // its slot may have an old task, although the update is done with it
        }
    }

    boolean changesTasks() {
        return changesTasks;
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
        boolean gathering = rules.slotsAtOnce(view, service) == 0
                && busy.values().stream().anyMatch(work -> Successors.isUnderWay(view, work.task()));
        Round round = new Round(view, now, new ServiceStops(view, service.getId()).causeOfUpdate(), gathering, edits);
        SlotSteps steps = new SlotSteps(parts, service, failures, waiting::add, round);
        List<SlotKey> inWork = List.copyOf(busy.keySet());
        inWork.forEach(key -> busy.computeIfPresent(key, (k, work) -> advanceSlot(steps, k, work, now)));
        int before = edits.size();
        doubled.removeIf(key -> !waiting.contains(key) || steps.isSingle(key));
        if (changesTasks && failures.tooMany(rules)) {
            over = true;
            SlotTasks.of(view, service).values().forEach(steps::leaveToOld);
            edits.add(UpdateReport.failed(service, rules, failures.last()));
            return edits;
        }
        if (edits.size() > before) {
            return edits; // the view still has the retired tasks, so take() could keep one of them and stop the other
        }
        takeSlots(round, steps);
        if (busy.isEmpty() && waiting.isEmpty()) {
            watch(now, edits);
        }
        return edits;
    }

    /** Begins as many slots as the parallelism, the dependencies and the gate allow, and shows in the status what the update waits for. */
    private void takeSlots(Round round, SlotSteps steps) {
        View view = round.view();
        if (!mayTakeSlot(view)) {
            return;
        }
        if (parts.holds().dependency(view, service).orElse(null) instanceof String reason) {
            UpdateReport.waiting(view, service, UpdateCode.AWAITING_DEPENDENCY, reason).ifPresent(round.edits()::add);
            return;
        }
        boolean limited = new ServiceStops(view, service.getId()).isLimited(round.cause());
        Optional<String> veto = Optional.empty();
        while (veto.isEmpty() && mayTakeSlot(view)) {
            veto = take(view, steps, waiting.next(view, limited), round.now());
        }
        // A slot whose new task has ended is taken again after each write of the status, so it must not change the status.
        if (!busy.isEmpty() && busy.values().stream()
                .allMatch(work -> view.get(Table.TASKS, work.task()) instanceof Task task && TaskStates.dead(task))) {
            return;
        }
        String reason = veto.filter(_ -> busy.isEmpty()).map("waiting for replicas: "::concat).orElse("");
        UpdateReport.waiting(view, service, UpdateCode.AWAITING_REPLICAS, reason).ifPresent(round.edits()::add);
    }

    private boolean mayTakeSlot(View view) {
        return !waiting.isEmpty()
                && (belowParallelism(view) || (mayLackQuorum(view) && waiting.firstIdle(view).isPresent()));
    }

    /** Whether the new tasks may be unready only because the other members are. They then hold up no unready slot (rule 3.19.4). */
    private boolean mayLackQuorum(View view) {
        return ServiceSettings.UNREADY.of(service.getSpec()).equals("replace")
                && busy.values().stream().allMatch(work -> view.get(Table.TASKS, work.task()) instanceof Task task
                        && ConditionRules.reported(task) == TaskCondition.UNREADY);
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
    private @Nullable SlotProgress advanceSlot(SlotSteps steps, SlotKey key, SlotProgress work, Instant now) {
        SlotProgress left = work.since() == null ? steps.await(key, work) : work;
        boolean done = left.since() != null && !now.isBefore(left.since().plus(rules.delay()));
        return done || waiting.contains(key) ? null : left;
    }

    /** Begins a waiting slot, or drops it if it needs no update now. Returns the veto of the gate if the slot has to wait on. */
    private Optional<String> take(View view, SlotSteps steps, SlotKey key, Instant now) {
        waiting.remove(key);
        Slot slot = parts.restarts().rules().updatable(key, SlotTasks.tasks(view, key), service).orElse(null);
        if (slot == null || parts.holds().skips(view, service, slot, now)) {
            return Optional.empty();
        }
        if (!parts.check().dirty(view, service, slot)) {
            adopt(view, List.of(slot));
            return Optional.empty();
        }
        Optional<String> veto = steps.veto(slot);
        if (veto.isPresent()) {
            waiting.add(slot);
        } else {
            busy.put(key, steps.begin(slot));
        }
        return veto;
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
