package io.osmia.orchestrator.internal.service;

import io.osmia.model.StopCause;
import io.osmia.orchestrator.DirtyCheck;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.internal.slot.RolloutRecords;
import io.osmia.orchestrator.internal.slot.SetPolicy;
import io.osmia.orchestrator.internal.start.LostNodes;
import io.osmia.orchestrator.internal.start.StartOrder;
import io.osmia.orchestrator.internal.start.TaskStarts;
import io.osmia.orchestrator.internal.task.Jobs;
import io.osmia.orchestrator.internal.task.PlacementCheck;
import io.osmia.orchestrator.internal.task.SlotCheck;
import io.osmia.orchestrator.internal.task.StopCauses;
import io.osmia.orchestrator.internal.task.TaskDiff;
import io.osmia.orchestrator.internal.task.TaskEdits;
import io.osmia.orchestrator.internal.task.TaskFactory;
import io.osmia.orchestrator.internal.update.Rollouts;
import io.osmia.roles.Ids;
import io.osmia.scheduler.PlacementRules;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.swarmkit.Cluster;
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
 * Base of the orchestrators for all service modes. The diff of a mode decides which slots a service has, and the {@link SlotPass} what
 * happens in each. Commits mark what needs a decision. Each part of a pass sees the changes of the parts before it.
 */
public abstract class ServiceOrchestrator implements Reconciler {

    /** The parts of a pass, in their order. */
    private enum Part {
        /** Only in the first pass: marks all that a former leader may have left. */
        TAKE_OVER,
        PROGRESS,
        SLOTS,
        NODES,
        SERVICES,
        ROLLOUTS
    }

    final SlotCheck check;
    final PlacementCheck placement;
    final LostNodes lost = new LostNodes();

    /** Ids of all services that this orchestrator owns. */
    final SortedSet<String> known = new TreeSet<>();

    private final TaskFactory tasks;
    private final SortedSet<String> services = new TreeSet<>();
    private final SortedSet<String> nodes = new TreeSet<>();
    private final StartOrder order = new StartOrder(services::add);
    private final TaskStarts starts;
    private final StagedUpdates staged = new StagedUpdates(this);
    private final DiffsInProgress diffs = new DiffsInProgress();
    private SlotPass slots;
    private Part next = Part.TAKE_OVER;

    ServiceOrchestrator(Ids ids, PlacementCheck placement) {
        this.placement = placement;
        this.tasks = new TaskFactory(ids);
        this.check = new SlotCheck(new DirtyCheck((p, n) -> placement.check(p, n) != PlacementRules.Match.NO));
        this.starts = new TaskStarts(tasks, check, order);
        this.slots = newPass();
    }

    private SlotPass newPass() {
        return new SlotPass(new SetPolicy.Parts(check, placement, lost), tasks, order, this::owns, services::add);
    }

    /** Whether this orchestrator is responsible for the service's mode. */
    abstract boolean owns(ServiceSpec spec);

    /** The diff of an existing service (rules 3.1.3, 3.2.2). */
    abstract TaskDiff diff(View view, Service service);

    /** The edits for the slots that begin or end with a change of a node (rules 3.2.3, 3.2.4). */
    List<Edit> nodeChanged(View view, String nodeId, Instant now) {
        return List.of();
    }

    /** Called when a task has ended, was deleted, or was told to stop. */
    void taskEnded(String serviceId) {}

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
        diffs.clear();
        order.clear();
        staged.clear();
        lost.start(view, now);
        slots = newPass();
        next = Part.TAKE_OVER;
    }

    @Override
    public void commit(Commit commit, Instant now) {
        View after = commit.after();
        boolean onlyTasks = true;
        for (Change<?> change : commit.changes()) {
            switch (change.object()) {
                case Task task -> taskTouched(change.kind(), task, after);
                case Service service -> serviceTouched(change, service, after);
                case Node node -> nodeTouched(change, node, after, now);
                case Resource resource when DataScheduling.dependsOn(resource) -> slots.markEvicted(after);
                case Resource resource when change.kind() == Change.Kind.REMOVE
                        && RolloutRecords.ROLLOUTS.key(resource).isPresent() ->
                    RolloutRecords.ROLLOUTS.key(resource).filter(known::contains).ifPresent(this::mark);
                case Resource resource -> RecordKind.STAGED_UPDATE.key(resource)
                        .map(id -> after.get(Table.SERVICES, id))
                        .filter(service -> owns(service.getSpec())).ifPresent(service -> slots.markAll(after, service));
                case Cluster _ -> known.stream().flatMap(id -> Stream.ofNullable(after.get(Table.SERVICES, id)))
                        .filter(service -> NamedVolumes.anyMounted(service.getSpec().getTask()))
                        .forEach(service -> slots.markAll(after, service));
                default -> {}
            }
            onlyTasks &= change.object() instanceof Task;
        }
        if (!onlyTasks) {
            slots.queue.surroundingsChanged();
            slots.rollouts.surroundingsChanged(now);
        }
    }

    private void serviceTouched(Change<?> change, Service service, View after) {
        order.touched(service.getSpec().getAnnotations().getName());
        if (!owns(service.getSpec())) {
            return;
        }
        staged.touched(service.getId());
        if (change.kind() == Change.Kind.REMOVE) {
            known.remove(service.getId());
            services.add(service.getId());
        } else if (!(change.former() instanceof Service former) || needsReconciling(former, service)) {
            known.add(service.getId());
            services.add(service.getId());
            slots.markAll(after, service);
        }
    }

    /** Whether a change of the service needs reconciling; writes of the allocator do not. */
    private static boolean needsReconciling(Service former, Service service) {
        return !former.getSpec().equals(service.getSpec()) || !former.getSpecVersion().equals(service.getSpecVersion())
                || Rollouts.isAffected(former, service);
    }

    private void taskTouched(Change.Kind kind, Task task, View after) {
        if (task.getServiceId().isEmpty()) {
            return;
        }
        staged.touched(task.getServiceId());
        if (TaskStates.observed(task) >= TaskState.STARTING_VALUE) {
            order.touched(task.getServiceAnnotations().getName());
            order.ownTaskTouched(task.getServiceId());
        }
        if (!(after.get(Table.SERVICES, task.getServiceId()) instanceof Service service) || !owns(service.getSpec())) {
            slots.queue.taskChanged(task.getServiceId());
            return;
        }
        slots.taskTouched(after, service, task);
        boolean gone = kind == Change.Kind.REMOVE;
        if (gone && TaskStates.runnable(task)) {
            services.add(service.getId());
        } else if (gone || TaskStates.dead(task) || !TaskStates.runnable(task)) {
            taskEnded(service.getId());
        }
    }

    private void nodeTouched(Change<?> change, Node node, View after, Instant now) {
        nodes.add(node.getId());
        staged.nodeTouched();
        if (lost.returns(change.kind(), node, now)) {
            order.nodeReturned();
        }
        slots.nodeTouched(after, node.getId());
    }

    @Override
    public Result decide(View view, Instant now) {
        staged.markDue(now);
        Part part = next;
        boolean last = part == Part.ROLLOUTS;
        next = last ? Part.PROGRESS : Part.values()[part.ordinal() + 1];
        List<Edit> edits = switch (part) {
            case TAKE_OVER -> takeOver(view);
            case PROGRESS -> slots.observe(view, now);
            case SLOTS -> slots.decide(view, now);
            case NODES -> each(nodes, id -> nodeChanged(view, id, now));
            case SERVICES -> each(services, id -> reconcile(view, id, now));
            case ROLLOUTS -> slots.rollouts.advance(view, now);
        };
        return new Result(edits, !last);
    }

    private static List<Edit> each(SortedSet<String> ids, Function<String, List<Edit>> handle) {
        if (ids.isEmpty()) {
            return List.of();
        }
        List<String> now = List.copyOf(ids);
        ids.clear();
        return now.stream().flatMap(id -> handle.apply(id).stream()).toList();
    }

    /** Rule 3.8. */
    private List<Edit> takeOver(View view) {
        List<Edit> edits = new ArrayList<>();
        for (Service service : view.find(Table.SERVICES, By.ALL)) {
            if (owns(service.getSpec())) {
                known.add(service.getId());
                services.add(service.getId());
                slots.markAll(view, service);
            }
        }
        slots.markEvicted(view);
        RolloutRecords.ROLLOUTS.keys(view).stream().filter(id -> view.get(Table.SERVICES, id) == null)
                .forEach(services::add);
        for (Task task : view.find(Table.TASKS, By.ALL)) {
            if (known.contains(task.getServiceId())) {
                order.adopt(task);
            } else if (!task.getServiceId().isEmpty() && view.get(Table.SERVICES, task.getServiceId()) == null) {
                // The task may still run, so it keeps its reservations, ports and volumes until its node reports the end.
                edits.add(TaskEdits.remove(task.getId(), StopCause.REMOVAL));
            }
        }
        return edits;
    }

    private List<Edit> reconcile(View view, String id, Instant now) {
        Service service = view.get(Table.SERVICES, id);
        if (service != null && !owns(service.getSpec())) {
            return List.of();
        }
        List<Edit> held = service == null ? List.of() : starts.review(view, service);
        if (!held.isEmpty()) {
            mark(id);
            return held;
        }
        Optional<List<Edit>> ofSets = service == null ? Optional.empty() : staged.reconcile(view, service, now);
        if (ofSets.isPresent()) {
            diffs.drop(id);
            return Stream.concat(slots.rollouts.drop(view, id).stream(), ofSets.get().stream()).toList();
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
        edits.addAll(service == null || Jobs.is(service) ? slots.rollouts.drop(view, id)
                : slots.rollouts.review(view, service, diff.keep(), now));
        return edits;
    }

    /** The diff that removes all tasks of a removed service (rule 3.1.7). */
    private TaskDiff abandon(View view, String serviceId) {
        order.forget(serviceId);
        staged.forget(serviceId);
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
            for (Task task : starts.create(view, service, diff.create())) {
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

    /** Marks a service for {@link Part#SERVICES}, in this pass or the next one. */
    void mark(String serviceId) {
        services.add(serviceId);
    }

    boolean isMarked(String serviceId) {
        return services.contains(serviceId);
    }

    @Override
    public @Nullable Instant deadline() {
        if (next == Part.TAKE_OVER || !services.isEmpty() || !nodes.isEmpty()) {
            return Instant.EPOCH;
        }
        return Stream.of(slots.queue.deadline(), slots.rollouts.deadline(), staged.deadline())
                .flatMap(Stream::ofNullable).min(Instant::compareTo).orElse(null);
    }
}
