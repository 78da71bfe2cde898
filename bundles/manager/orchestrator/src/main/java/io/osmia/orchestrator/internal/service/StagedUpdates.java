package io.osmia.orchestrator.internal.service;

import com.google.protobuf.Timestamp;
import io.osmia.availability.TaskConditions;
import io.osmia.model.StopCause;
import io.osmia.model.TaskFacts;
import io.osmia.model.TaskRole;
import io.osmia.orchestrator.Staging;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.slot.UpdateRules;
import io.osmia.orchestrator.internal.task.Slot;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.orchestrator.internal.task.TaskDiff;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.orchestrator.internal.task.TaskSet;
import io.osmia.orchestrator.internal.update.UpdateEdits;
import io.osmia.orchestrator.internal.update.UpdateReport;
import io.osmia.settings.Dependencies;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StagingLabels;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.DeadlineQueue;
import io.osmia.store.loop.Edit;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.osmia.StagedUpdate.Phase;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateConfig;
import io.osmia.wire.swarmkit.UpdateStatus;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import static io.osmia.store.RecordKind.STAGED_UPDATE;

/**
 * Runs the canary and blue-green updates (rule 3.16): keeps both sets complete, stops discarded tasks, and watches the
 * new set. All progress is in the store, so a new leader continues without a take-over.
 */
final class StagedUpdates {

    private final ServiceOrchestrator orchestrator;

    /** Ids of the services that had a staged update when they were last reconciled. */
    private final SortedSet<String> active = new TreeSet<>();

    private final DeadlineQueue deadlines = new DeadlineQueue();

    StagedUpdates(ServiceOrchestrator orchestrator) {
        this.orchestrator = orchestrator;
    }

    /** Called after the service or one of its tasks has changed. */
    void touched(String serviceId) {
        if (active.contains(serviceId)) {
            orchestrator.mark(serviceId);
        }
    }

    /** The state of a node decides whether its tasks count as running. */
    void nodeTouched() {
        active.forEach(orchestrator::mark);
    }

    void markDue(Instant now) {
        deadlines.takeAllDue(now).forEach(orchestrator::mark);
    }

    /** The next edits for the service; empty if it has no staged update. */
    Optional<List<Edit>> reconcile(View view, Service service, Instant now) {
        forget(service.getId());
        StagedUpdate update = STAGED_UPDATE.get(view, service.getId());
        if (update.getPhase() == Phase.NONE) {
            return Optional.empty();
        }
        active.add(service.getId());
        List<Edit> edits = discard(view, service, update);
        if (!Staging.hasTwoSets(update)) {
            edits.add(step("end", service, update, (tx, _) -> STAGED_UPDATE.remove(tx, service.getId())));
        }
        if (edits.isEmpty()) {
            return Optional.of(advance(TaskSet.all(view, service), service, update, now));
        }
        orchestrator.mark(service.getId());
        return Optional.of(edits);
    }

    /** Discarded tasks stay as history of their slot, unless the slot ends with them. */
    private static List<Edit> discard(View view, Service service, StagedUpdate update) {
        List<Edit> edits = new ArrayList<>();
        for (List<Task> slot : SlotTasks.of(view, service).values()) {
            boolean stays = slot.stream().anyMatch(task -> TaskStates.runnable(task)
                    && TaskRole.of(update, task) != TaskRole.DISCARDED);
            TaskState end = stays ? TaskState.SHUTDOWN : TaskState.REMOVE;
            slot.stream()
                    .filter(task -> TaskRole.of(update, task) == TaskRole.DISCARDED)
                    .filter(task -> task.getDesiredStateValue() < end.getNumber())
                    .forEach(task -> edits.add(stays ? TaskEdits.shutDown(task.getId(), StopCause.DISCARDED)
                            : TaskEdits.remove(task.getId(), StopCause.DISCARDED)));
        }
        return edits;
    }

    private List<Edit> advance(List<TaskSet> sets, Service service, StagedUpdate update, Instant now) {
        TaskSet live = sets.getFirst();
        TaskSet second = sets.getLast();
        TaskDiff liveDiff = orchestrator.diff(live.view(), live.service());
        TaskDiff whole = orchestrator.diff(second.view(), second.service());
        TaskDiff secondDiff = second.role() == TaskRole.CANARY ? canaries(service.getSpec(), whole, liveDiff) : whole;
        List<Edit> edits = new ArrayList<>(edits(live, liveDiff, now));
        edits.addAll(edits(second, secondDiff, now));
        if (update.getPhase() == Phase.STANDBY) {
            standBy(service, update, live, liveDiff, now).ifPresent(edits::add);
        } else if (!service.hasUpdateStatus()) {
            edits.add(UpdateReport.begun(service));
        } else {
            // A new set that no node may run must not replace tasks that exist.
            boolean nowhere =
                    service.getSpec().hasGlobal() && secondDiff.keep().isEmpty() && !liveDiff.keep().isEmpty();
            boolean ready = !nowhere && runs(second, secondDiff, now);
            watchNewSet(service, update, second, secondDiff, ready, now).ifPresent(edits::add);
        }
        return edits;
    }

    /**
     * Limits the diff of a whole new set to the canaries. Those of a replicated service get slots of old tasks, so that
     * the promotion leaves no surplus slot.
     */
    private static TaskDiff canaries(ServiceSpec spec, TaskDiff whole, TaskDiff live) {
        TaskDiff places = spec.hasGlobal() ? whole : live;
        SortedSet<SlotKey> free = new TreeSet<>(places.create());
        places.keep().forEach(slot -> free.add(slot.key()));
        long wanted = Math.min(StagingLabels.canaries(spec), whole.keep().size() + whole.create().size());
        List<Slot> keep = new ArrayList<>();
        List<String> remove = new ArrayList<>(whole.remove());
        for (Slot slot : whole.keep()) {
            if (free.remove(slot.key()) && keep.size() < wanted) {
                keep.add(slot);
            } else {
                slot.tasks().forEach(task -> remove.add(task.getId()));
            }
        }
        return new TaskDiff(free.stream().limit(wanted - keep.size()).toList(), whole.shutDown(), remove, List.of(),
                keep);
    }

    /** The commit of these edits leads to the next step of a large diff. */
    private List<Edit> edits(TaskSet set, TaskDiff diff, Instant now) {
        return orchestrator.edits(set.view(), set.service(), diff.step(0), now);
    }

    /** Whether each slot of the set has a ready task. Slots that are stopped, or wait for a lost or paused node, do not count. */
    private boolean runs(TaskSet set, TaskDiff diff, Instant now) {
        View view = set.view();
        Predicate<Slot> serves = slot -> slot.tasks().stream().anyMatch(task -> TaskConditions.of(view, task).isUp());
        return diff.create().isEmpty()
                && (diff.keep().isEmpty() || diff.keep().stream().anyMatch(serves))
                && diff.keep().stream().allMatch(slot -> serves.test(slot)
                        || SlotTasks.onPausedNode(view, slot.key())
                        || slot.tasks().stream().anyMatch(task -> orchestrator.lost.keeps(view, task, now)
                                || DataScheduling.isStopped(view, task)));
    }

    private Optional<Edit> watchNewSet(
            Service service, StagedUpdate update, TaskSet set, TaskDiff diff, boolean ready, Instant now) {
        UpdateStatus status = service.getUpdateStatus();
        boolean paused = status.getState() != UpdateState.UPDATING;
        Optional<Edit> failure = paused ? Optional.empty() : failure(service, set, diff, status.getStartedAt());
        if (failure.isPresent()) {
            return failure;
        }
        if (ready != update.hasSince()) {
            orchestrator.mark(service.getId());
            return Optional.of(step("readiness", service, update, (tx, _) -> STAGED_UPDATE.put(tx, service.getId(),
                    (ready ? update.toBuilder().setSince(tx.now()) : update.toBuilder().clearSince()).build())));
        }
        if (paused) {
            return Optional.empty();
        }
        Optional<Instant> due = ServiceSettings.PROMOTE_AFTER.find(service.getSpec())
                .filter(_ -> ready)
                .map(Times.of(update.getSince())::plus);
        if (due.isPresent() && isDue(service, due.get(), now)) {
            return Optional.of(step("promotion", service, update, Staging::promote));
        }
        Optional<String> held = diff.keep().stream().flatMap(slot -> slot.tasks().stream())
                .filter(Dependencies::isHeld).map(task -> task.getStatus().getErr()).findFirst().filter(_ -> !ready);
        String message = held.orElseGet(() -> message(update, ready, due));
        UpdateCode starting = held.isPresent() ? UpdateCode.AWAITING_DEPENDENCY : UpdateCode.STAGING;
        return message.equals(status.getMessage())
                ? Optional.empty()
                : Optional.of(UpdateEdits.explain(service.getId(),
                        ready ? UpdateCode.PROMOTABLE : starting, message));
    }

    private static String message(StagedUpdate update, boolean ready, Optional<Instant> due) {
        String tasks = update.getPhase() == Phase.CANARY ? "the canaries" : "the new set";
        return ready
                ? "waiting for promotion of " + tasks
                        + due.map(time -> "; promotes itself at " + time.truncatedTo(ChronoUnit.SECONDS)).orElse("")
                : "starting " + tasks;
    }

    /** While the old set stands by, a failure can still cause a rollback; there is nothing left to pause. */
    private Optional<Edit> standBy(Service service, StagedUpdate update, TaskSet live, TaskDiff diff, Instant now) {
        if (isDue(service, Times.of(update.getSince()).plus(ServiceSettings.KEEP_OLD.of(service.getSpec())), now)) {
            orchestrator.mark(service.getId());
            return Optional.of(step("end of standby", service, update, (tx, _) -> Staging.endStandby(tx, update)));
        }
        return UpdateRules.of(service).action() == UpdateConfig.FailureAction.ROLLBACK
                ? failure(service, live, diff, update.getSince())
                : Optional.empty();
    }

    private boolean isDue(Service service, Instant time, Instant now) {
        if (now.isBefore(time)) {
            deadlines.set(service.getId(), time);
        }
        return !now.isBefore(time);
    }

    /** Pauses or rolls back the update if too many slots of the set have had a task that ended by itself. */
    private static Optional<Edit> failure(Service service, TaskSet set, TaskDiff diff, Timestamp since) {
        UpdateRules rules = UpdateRules.of(service);
        List<Task> failed = set.view().find(Table.TASKS, By.service(service.getId())).stream()
                .filter(task -> TaskStates.failsUpdate(task) && TaskFacts.reported(task).isAfter(Times.of(since)))
                .filter(task -> !TaskStates.desires(task, TaskState.REMOVE))
                .toList();
        long slots = failed.stream().map(SlotKey::of).distinct().count();
        boolean tooMany = rules.failsWith(slots, diff.keep().size() + diff.create().size());
        return failed.stream().filter(_ -> tooMany).max(TaskStates.BY_TIME)
                .map(task -> UpdateReport.failed(service, rules, task.getId()));
    }

    void forget(String serviceId) {
        active.remove(serviceId);
        deadlines.remove(serviceId);
    }

    @Nullable
    Instant deadline() {
        return deadlines.first();
    }

    void clear() {
        active.clear();
        deadlines.clear();
    }

    /** A change of the update's record. It is skipped if the record or the spec has changed since the decision. */
    private static Edit step(String name, Service service, StagedUpdate update, BiConsumer<Tx, Service> change) {
        return Edit.of(name + " of the staged update of service", service.getId(), tx -> {
            if (tx.get(Table.SERVICES, service.getId()) instanceof Service stored
                    && stored.getSpec().equals(service.getSpec())
                    && STAGED_UPDATE.get(tx, service.getId()).equals(update)) {
                change.accept(tx, stored);
            }
        });
    }
}
