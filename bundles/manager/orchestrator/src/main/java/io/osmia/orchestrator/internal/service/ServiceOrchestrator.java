package io.osmia.orchestrator.internal.service;

import io.osmia.availability.StopAllowances;
import io.osmia.model.Rebalance;
import io.osmia.model.StopCause;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.orchestrator.Revision;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.start.Evictions;
import io.osmia.orchestrator.internal.start.LostNodes;
import io.osmia.orchestrator.internal.start.RestartSupervisor;
import io.osmia.orchestrator.internal.start.StartOrder;
import io.osmia.orchestrator.internal.start.TaskStarts;
import io.osmia.orchestrator.internal.task.Jobs;
import io.osmia.orchestrator.internal.task.NewTaskSpecs;
import io.osmia.orchestrator.internal.task.PlacementCheck;
import io.osmia.orchestrator.internal.task.SlotCheck;
import io.osmia.orchestrator.internal.task.SlotKey;
import io.osmia.orchestrator.internal.task.SlotTasks;
import io.osmia.orchestrator.internal.task.StopCauses;
import io.osmia.orchestrator.internal.task.TaskDiff;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.orchestrator.internal.task.TaskFactory;
import io.osmia.orchestrator.internal.task.TaskSet;
import io.osmia.orchestrator.internal.update.Drains;
import io.osmia.orchestrator.internal.update.PlannedStops;
import io.osmia.orchestrator.internal.update.Successors;
import io.osmia.orchestrator.internal.update.UpdateHolds;
import io.osmia.orchestrator.internal.update.Updates;
import io.osmia.roles.Ids;
import io.osmia.scheduler.PlacementRules;
import io.osmia.settings.NodeLossPolicy;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.wire.Interruptions;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Base of the orchestrators for all service modes. Commits mark the services, nodes and ended tasks that need
 * reconciling. A pass handles them in several parts; each part sees the changes of the parts before it, so nothing is
 * done twice.
 */
public abstract class ServiceOrchestrator implements Reconciler {

    /** The parts of a pass, in their order. */
    private enum Part {
        /** Only in the first pass: continues the work of a former leader. */
        TAKE_OVER,
        SUCCESSORS,
        EVICTIONS,
        NODES,
        ENDED_TASKS,
        SERVICES,
        UPDATES,
        DRAINS,
        DELAYED_STARTS
    }

    final TaskFactory tasks;
    final RestartSupervisor restarts;
    final SlotCheck check;
    final PlacementCheck placement;
    final LostNodes lost = new LostNodes();
    final PlannedStops stops = new PlannedStops(this::reviewStops);
    /** Ids of all services that this orchestrator owns. */
    final SortedSet<String> known = new TreeSet<>();

    private final Updates updates;

    private final SortedSet<String> services = new TreeSet<>();
    private final SortedSet<String> nodes = new TreeSet<>();
    private final SortedSet<String> ended = new TreeSet<>();
    private final StartOrder order = new StartOrder(services::add);
    private final TaskStarts starts;
    private final Drains drains;
    private final Evictions evictions;
    private final Successors successors;
    private final StagedUpdates staged = new StagedUpdates(this);
    private final DiffsInProgress diffs = new DiffsInProgress();
    private Part next = Part.TAKE_OVER;

    ServiceOrchestrator(Ids ids, PlacementCheck placement) {
        this.placement = placement;
        this.tasks = new TaskFactory(ids);
        this.check =
                new SlotCheck(new DirtyCheck((p, n) -> placement.check(p, n) != PlacementRules.Match.NO));
        this.restarts = new RestartSupervisor(tasks, new NewTaskSpecs(check), lost);
        this.starts = new TaskStarts(tasks, check, restarts.starts(), order);
        this.drains = new Drains(check, tasks, restarts.rules(), stops);
        this.evictions = new Evictions(tasks, new NewTaskSpecs(check), restarts.starts());
        UpdateHolds holds = new UpdateHolds(order, lost, drains, stops);
        this.successors = new Successors(check, holds, services::add);
        this.updates = new Updates(check, tasks, restarts, holds, services::add);
    }

    /** Whether this orchestrator is responsible for the service's mode. */
    abstract boolean owns(ServiceSpec spec);

    /** The diff of an existing service (rules 3.1.3, 3.2.2). */
    abstract TaskDiff diff(View view, Service service);

    /** The edits after a node was changed or removed (rules 3.1.5, 3.2.3, 3.2.4). */
    abstract List<Edit> nodeChanged(View view, String nodeId, Instant now);

    /** The edits for a task that ended or lost its node while it was meant to run. */
    abstract List<Edit> taskEnded(View view, Service service, Task task, Instant now);

    /** Called when a task that was no longer meant to run has ended or was deleted. */
    void leftoverEnded(String serviceId) {}

    /** Reconciles all services again after a change of the constraint evaluators. Call it on the loop's thread. */
    public final void placementChanged() {
        known.forEach(this::mark);
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.CLUSTERS, Table.NODES, Table.SERVICES, Table.TASKS, Table.RESOURCES);
    }

    @Override
    public void start(View view, Instant now) {
        known.clear();
        services.clear();
        nodes.clear();
        ended.clear();
        diffs.clear();
        updates.clear();
        restarts.clear();
        order.clear();
        drains.clear();
        stops.clear();
        successors.clear();
        staged.clear();
        lost.start(view, now);
        evictions.readRequests(view);
        next = Part.TAKE_OVER;
    }

    @Override
    public void commit(Commit commit, Instant now) {
        lost.storeChanged();
        for (Change<?> change : commit.changes()) {
            evictions.touched(commit.after(), change.object());
            stops.touched(change);
            switch (change.object()) {
                case Service service -> serviceTouched(change, service, commit.after(), now);
                case Task task -> taskTouched(change.kind(), task, commit.after(), now);
                case Node node -> nodeTouched(change.kind(), node, commit.after(), now);
                case Resource resource -> StopAllowances.TERMS.key(resource).ifPresent(drains::touched);
                default -> {}
            }
        }
    }

    private void serviceTouched(Change<?> change, Service service, View after, Instant now) {
        order.touched(service.getSpec().getAnnotations().getName());
        if (!owns(service.getSpec())) {
            return;
        }
        drains.touched(service.getId());
        successors.serviceTouched(service.getId());
        staged.touched(service.getId());
        if (change.former() instanceof Service former
                && !NodeLossPolicy.of(former.getSpec()).equals(NodeLossPolicy.of(service.getSpec()))) {
            nodes.addAll(lost.ids());
            ended.addAll(lost.takeWithoutEngine());
            lost.ids().forEach(node -> restarts.starts().nodeLost(after, node, now));
        }
        if (change.kind() == Change.Kind.REMOVE) {
            known.remove(service.getId());
            services.add(service.getId());
        } else if (!(change.former() instanceof Service former) || needsReconciling(former, service)) {
            known.add(service.getId());
            services.add(service.getId());
        }
    }

    /** Whether a change of the service needs reconciling; writes of the allocator and the updater do not. */
    private static boolean needsReconciling(Service former, Service service) {
        return !former.getSpec().equals(service.getSpec())
                || !former.getSpecVersion().equals(service.getSpecVersion())
                || (former.hasUpdateStatus() && !service.hasUpdateStatus())
                || (Revision.isPaused(former) && !Revision.isPaused(service))
                || (Rebalance.isUnderWay(service) && !Rebalance.isUnderWay(former));
    }

    private void taskTouched(Change.Kind kind, Task task, View after, Instant now) {
        if (task.getServiceId().isEmpty()) {
            return;
        }
        restarts.starts().taskTouched(task.getId(), now);
        updates.taskTouched(after, task, now);
        drains.touched(task.getServiceId());
        staged.touched(task.getServiceId());
        if (TaskStates.observed(task) >= TaskState.STARTING_VALUE) {
            order.touched(task.getServiceAnnotations().getName());
            order.ownTaskTouched(task.getServiceId());
        }
        Service service = after.get(Table.SERVICES, task.getServiceId());
        boolean owned = service != null && owns(service.getSpec());
        boolean gone = kind == Change.Kind.REMOVE;
        successors.taskTouched(task, gone || !owned);
        if (service == null || !owned) {
            return;
        }
        if (StopCause.PREEMPTION.explains(task)) {
            known.add(service.getId()); // a plan begins with only the services that it changes
            mark(service.getId()); // an update may have lost its new task
        }
        if (!TaskStates.runnable(task)) {
            if (gone || TaskStates.dead(task)) {
                leftoverEnded(service.getId());
            }
        } else if (gone) {
            services.add(service.getId());
        } else if (TaskStates.dead(task) || TaskStates.onInvalidNode(after, task)) {
            ended.add(task.getId());
        } else if (runsLate(after, service, task)) {
            services.add(service.getId());
        }
    }

    /**
     * Whether the task began to run, or was prepared, only after its update completed, so that the old task still runs beside it. That
     * happens when its first attempt failed.
     */
    private static boolean runsLate(View after, Service service, Task task) {
        return Updates.hasCompleted(service)
                && Successors.endsOldTask(after, task)
                && SlotTasks.tasks(after, SlotKey.of(service, task)).stream().filter(TaskStates::runnable).count() > 1;
    }

    private void nodeTouched(Change.Kind kind, Node node, View after, Instant now) {
        nodes.add(node.getId());
        ended.addAll(lost.takeWithoutEngine());
        drains.nodeTouched();
        successors.nodeTouched();
        staged.nodeTouched();
        if (kind == Change.Kind.REMOVE || TaskStates.down(node)) {
            restarts.starts().nodeLost(after, node.getId(), now);
        }
        if (lost.returns(kind, node, now)) {
            order.nodeReturned();
            // An update may have skipped the tasks that were kept there.
            after.find(Table.TASKS, By.node(node.getId())).stream()
                    .filter(task -> TaskStates.runnable(task) && known.contains(task.getServiceId()))
                    .forEach(task -> mark(task.getServiceId()));
        }
    }

    @Override
    public Result decide(View view, Instant now) {
        for (Task expired : lost.takeExpired(view, now)) {
            mark(expired);
            restarts.starts().taskTouched(expired.getId(), now);
        }
        // Only here, so that the eviction of a released task comes before its restart policy.
        if (next == Part.EVICTIONS) {
            for (Task unpinned : lost.takeUnpinned(view)) {
                mark(unpinned);
                mark(unpinned.getServiceId()); // an update may have skipped the slot
            }
        }
        staged.markDue(now);
        Part part = next;
        boolean last = part == Part.DELAYED_STARTS;
        next = last ? Part.SUCCESSORS : Part.values()[part.ordinal() + 1];
        List<Edit> edits = switch (part) {
            case TAKE_OVER -> takeOver(view, now);
            case SUCCESSORS -> each(successors.due(), id -> successors.check(view, id, now));
            case EVICTIONS -> each(evictions.due(), id -> evictions.evict(view, id, known::contains, now));
            case NODES -> each(nodes, id -> nodeChanged(view, id, now));
            case ENDED_TASKS -> each(ended, id -> taskEnded(view, id, now));
            case SERVICES -> each(services, id -> reconcile(view, id, now));
            case UPDATES -> updates.due(view, now);
            case DRAINS -> each(drains.due(), id -> drain(view, id));
            case DELAYED_STARTS -> restarts.starts().due(view, now);
        };
        return new Result(edits, !last);
    }

    /** An update whose stop was refused in the transaction has lost track of that slot. It goes on from the store, as under a new leader. */
    @Override
    public void written(View view, Instant now) {
        stops.written(view).forEach(updates::drop);
    }

    /** The review of a service's drains includes its update. */
    private void reviewStops(String serviceId) {
        drains.begin(serviceId);
    }

    private static List<Edit> each(SortedSet<String> ids, Function<String, List<Edit>> handle) {
        if (ids.isEmpty()) {
            return List.of();
        }
        List<String> now = List.copyOf(ids);
        ids.clear();
        return now.stream().flatMap(id -> handle.apply(id).stream()).toList();
    }

    /** Rebuilds the state of a former leader from the store (rule 3.8). */
    private List<Edit> takeOver(View view, Instant now) {
        List<Edit> edits = new ArrayList<>();
        for (Service service : view.find(Table.SERVICES, By.ALL)) {
            if (owns(service.getSpec())) {
                known.add(service.getId());
                services.add(service.getId());
                SlotTasks.of(view, service).forEach(restarts.history()::rebuild);
            }
        }
        for (Task task : view.find(Table.TASKS, By.ALL)) {
            if (task.getServiceId().isEmpty()) {
                continue;
            }
            Service service = view.get(Table.SERVICES, task.getServiceId());
            if (service == null) {
                // The task may still run, so it keeps its reservations, ports and volumes until its node reports the end.
                edits.add(TaskEdits.remove(task.getId(), StopCause.REMOVAL));
            } else if (services.contains(task.getServiceId()) && TaskStates.runnable(task)) {
                adopt(view, service, task, now);
            }
        }
        return edits;
    }

    private void adopt(View view, Service service, Task task, Instant now) {
        order.adopt(task);
        evictions.touched(view, task);
        successors.taskTouched(task, false);
        if (TaskStates.dead(task) || TaskStates.onInvalidNode(view, task)) {
            ended.add(task.getId());
        }
        if (TaskStates.desires(task, TaskState.READY) && TaskStates.observed(task) <= TaskState.COMPLETE_VALUE) {
            TaskSet.of(view, service, task).ifPresent(
                    set -> restarts.resume(view, task, SlotTasks.tasks(set.view(), SlotKey.of(service, task)), now));
        }
    }

    private List<Edit> taskEnded(View view, String id, Instant now) {
        Task task = view.get(Table.TASKS, id);
        if (task == null || !TaskStates.runnable(task)) {
            return List.of();
        }
        Service service = view.get(Table.SERVICES, task.getServiceId());
        if (service == null || lost.keeps(view, task, now)) {
            return List.of();
        }
        TaskSet set = TaskSet.of(view, service, task).orElse(null);
        if (set == null) {
            return List.of(); // the staged update stops a discarded task
        }
        if (owns(service.getSpec()) && drains.leaves(view, set.service(), task)) {
            drains.begin(service.getId());
            return List.of();
        }
        // A node that has returned since the task was marked is no reason to replace it.
        if (!TaskStates.dead(task) && !TaskStates.onInvalidNode(view, task)) {
            return List.of();
        }
        if ((lost.ids().contains(task.getNodeId()) || Interruptions.is(task.getStatus()))
                && !NodeLossPolicy.of(service.getSpec()).replacesAtOnce()) {
            mark(service.getId()); // an update may have skipped the slot
        }
        // Only a ready task on a drained node can have to wait here.
        List<Edit> edits = new ArrayList<>();
        stops.attempt(view, StopCause.DRAIN, List.of(task),
                () -> taskEnded(set.view(), set.service(), task, now), edits);
        return edits;
    }

    /** Also reviews the service: updates skip a slot during its move, and a move may have lost its reason. */
    private List<Edit> drain(View view, String serviceId) {
        mark(serviceId);
        if (view.get(Table.SERVICES, serviceId) instanceof Service service) {
            for (TaskSet set : TaskSet.all(view, service)) {
                set.view().find(Table.TASKS, By.service(serviceId)).stream()
                        .filter(task -> TaskStates.runnable(task) && TaskStates.onInvalidNode(view, task))
                        .filter(task -> !drains.leaves(view, set.service(), task))
                        .forEach(this::mark);
            }
        }
        return drains.advance(view, serviceId);
    }

    private List<Edit> reconcile(View view, String id, Instant now) {
        Service service = view.get(Table.SERVICES, id);
        if (service != null && !owns(service.getSpec())) {
            return List.of();
        }
        List<Edit> held = service == null ? List.of() : starts.review(view, service, now);
        if (!held.isEmpty()) {
            mark(id);
            return held;
        }
        Optional<List<Edit>> ofSets = service == null ? Optional.empty() : staged.reconcile(view, service, now);
        if (ofSets.isPresent()) {
            updates.drop(id);
            diffs.drop(id);
            return ofSets.get();
        }
        Service asked = service == null ? Service.getDefaultInstance() : service;
        Optional<TaskDiff> step = diffs.next(id, asked);
        if (step.isPresent()) {
            mark(id);
            return edits(view, service, step.get(), now);
        }
        TaskDiff diff = service == null ? abandon(view, id) : diff(view, service);
        if (diff.create().size() > TaskDiff.AT_ONCE) {
            tasks.expect(diff.create().size());
        }
        List<Edit> edits = new ArrayList<>(edits(view, service, diffs.begin(id, asked, diff), now));
        if (diffs.has(id)) {
            mark(id);
        }
        if (service != null) {
            edits.addAll(updates.retireFormerCanaries(view, service, diff.keep(), now));
            edits.addAll(updates.update(view, service, diff.keep(), now));
        }
        return edits;
    }

    /** The diff that removes all tasks of a removed service (rule 3.1.7). */
    private TaskDiff abandon(View view, String serviceId) {
        updates.drop(serviceId);
        order.forget(serviceId);
        staged.forget(serviceId);
        restarts.history().forgetService(serviceId);
        List<String> remove = view.find(Table.TASKS, By.service(serviceId)).stream()
                .filter(t -> !TaskStates.desires(t, TaskState.REMOVE))
                .map(Task::getId)
                .toList();
        return new TaskDiff(List.of(), List.of(), remove, List.of(), List.of());
    }

    /**
     * Turns a diff into edits.
     *
     * @param service null if it was removed; no task is created then
     */
    final List<Edit> edits(View view, @Nullable Service service, TaskDiff diff, Instant now) {
        List<Edit> edits = new ArrayList<>();
        if (service != null) {
            boolean many = diff.create().size() >= TaskDiff.AT_ONCE;
            for (Task task : starts.create(view, service, diff.create(), now)) {
                edits.add(TaskEdits.create(many ? TaskFactory.withoutAllocation(task, service) : task));
            }
        }
        for (String id : diff.shutDown()) {
            if (view.get(Table.TASKS, id) instanceof Task task && !lost.keeps(view, task, now)) {
                edits.add(TaskEdits.shutDown(id, StopCauses.ofSurplus(view, task)));
            }
        }
        StopCause ofRemoval = service != null && Jobs.is(service) ? StopCause.RUN_ENDED : StopCause.REMOVAL;
        diff.remove().forEach(id -> edits.add(TaskEdits.remove(id, ofRemoval)));
        diff.reap().forEach(id -> edits.add(TaskEdits.reap(id)));
        return edits;
    }

    /** Marks a task for {@link Part#ENDED_TASKS}. */
    void mark(Task task) {
        ended.add(task.getId());
    }

    /** Marks a service for {@link Part#SERVICES}, in this pass or the next one. */
    void mark(String serviceId) {
        services.add(serviceId);
    }

    @Override
    public @Nullable Instant deadline() {
        if (next == Part.TAKE_OVER || !services.isEmpty() || !nodes.isEmpty() || !ended.isEmpty()
                || !drains.due().isEmpty() || !successors.due().isEmpty() || !evictions.due().isEmpty()) {
            return Instant.EPOCH;
        }
        return Stream.of(restarts.starts().deadline(), updates.deadline(), lost.deadline(), staged.deadline())
                .flatMap(Stream::ofNullable)
                .min(Instant::compareTo)
                .orElse(null);
    }
}
