package io.osmia.orchestrator.internal;

import io.osmia.orchestrator.DirtyCheck;
import io.osmia.roles.Ids;
import io.osmia.scheduler.PlacementRules;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the orchestrators of all kinds of services share: commits say which services, nodes and ended tasks must be looked at. A
 * pass over them has several parts, each in a state that has the changes of the parts before it, so none acts twice.
 */
abstract class ServiceOrchestrator implements Reconciler {

    /** The parts of a pass, in their order. */
    private enum Part {
        /** Only after the start: what a former leader left. */
        TAKE_OVER,
        NODES,
        ENDED_TASKS,
        SERVICES,
        UPDATES,
        DELAYED_STARTS
    }

    final TaskFactory tasks;
    final RestartSupervisor restarts;
    final SlotCheck check;
    final PlacementCheck placement;
    /** All services that are looked after here. */
    final SortedSet<String> known = new TreeSet<>();

    private final Updates updates;

    private final SortedSet<String> services = new TreeSet<>();
    private final SortedSet<String> nodes = new TreeSet<>();
    private final SortedSet<String> ended = new TreeSet<>();
    private final BigPlans plans = new BigPlans();
    private Part next = Part.TAKE_OVER;

    ServiceOrchestrator(Ids ids, PlacementCheck placement, Duration oldTaskTimeout) {
        this.placement = placement;
        this.tasks = new TaskFactory(ids);
        this.check =
                new SlotCheck(new DirtyCheck((p, n) -> placement.check(p, n) != PlacementRules.Match.NO));
        this.restarts = new RestartSupervisor(tasks, new Versions(check), oldTaskTimeout);
        this.updates = new Updates(check, tasks, restarts, services::add);
    }

    /** Whether services like this are looked after here. */
    abstract boolean owns(ServiceSpec spec);

    /** What a service that exists needs (rules 3.1.3, 3.2.2). */
    abstract Plan plan(View view, Service service);

    /** What a node that was changed or removed asks for (rules 3.1.5, 3.2.3, 3.2.4). */
    abstract List<Edit> nodeChanged(View view, String nodeId, Instant now);

    /** What becomes of a task that ended or lost its node while it was meant to run. */
    abstract List<Edit> taskEnded(View view, Service service, Task task, Instant now);

    /** A task of a service ended or went that was not meant to run any more. */
    void leftoverEnded(String serviceId) {}

    /** The constraint evaluators have changed: every service is looked at anew. To be called on the loop's thread. */
    final void placementChanged() {
        known.forEach(this::look);
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.CLUSTERS, Table.NODES, Table.SERVICES, Table.TASKS);
    }

    @Override
    public void start(View view, Instant now) {
        known.clear();
        services.clear();
        nodes.clear();
        ended.clear();
        plans.clear();
        updates.clear();
        restarts.clear();
        next = Part.TAKE_OVER;
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            switch (change.object()) {
                case Service service -> serviceTouched(change, service);
                case Task task -> taskTouched(change.kind(), task, commit.after(), now);
                case Node node -> nodeTouched(change.kind(), node, commit.after(), now);
                default -> {}
            }
        }
    }

    private void serviceTouched(Change<?> change, Service service) {
        if (!owns(service.getSpec())) {
            return;
        }
        if (change.kind() == Change.Kind.REMOVE) {
            known.remove(service.getId());
            services.add(service.getId());
        } else if (!(change.former() instanceof Service former) || asksAnew(former, service)) {
            known.add(service.getId());
            services.add(service.getId());
        }
    }

    /** Whether more has changed than what allocator and updater note in a service. */
    private static boolean asksAnew(Service former, Service service) {
        return !former.getSpec().equals(service.getSpec())
                || !former.getSpecVersion().equals(service.getSpecVersion())
                || (former.hasUpdateStatus() && !service.hasUpdateStatus());
    }

    private void taskTouched(Change.Kind kind, Task task, View after, Instant now) {
        if (task.getServiceId().isEmpty()) {
            return;
        }
        restarts.starts().taskTouched(task.getId(), now);
        updates.taskTouched(task, now);
        Service service = after.get(Table.SERVICES, task.getServiceId());
        if (service == null || !owns(service.getSpec())) {
            return;
        }
        boolean gone = kind == Change.Kind.REMOVE;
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

    /** Whether it runs only after its update, which has left the former task beside it because it failed before. */
    private static boolean runsLate(View after, Service service, Task task) {
        return service.getUpdateStatus().getState() == UpdateState.COMPLETED
                && task.getStatus().getState() == TaskState.RUNNING
                && Slots.tasks(after, SlotKey.of(service, task)).stream().filter(TaskStates::runnable).count() > 1;
    }

    private void nodeTouched(Change.Kind kind, Node node, View after, Instant now) {
        nodes.add(node.getId());
        if (kind == Change.Kind.REMOVE || TaskStates.down(node)) {
            restarts.starts().nodeLost(after, node.getId(), now);
        }
    }

    @Override
    public Result decide(View view, Instant now) {
        Part part = next;
        boolean last = part == Part.DELAYED_STARTS;
        next = last ? Part.NODES : Part.values()[part.ordinal() + 1];
        List<Edit> edits = switch (part) {
            case TAKE_OVER -> takeOver(view, now);
            case NODES -> each(nodes, id -> nodeChanged(view, id, now));
            case ENDED_TASKS -> each(ended, id -> taskEnded(view, id, now));
            case SERVICES -> each(services, id -> reconcile(view, id, now));
            case UPDATES -> updates.due(view, now);
            case DELAYED_STARTS -> restarts.starts().due(view, now);
        };
        return new Result(edits, !last);
    }

    private static List<Edit> each(SortedSet<String> ids, Function<String, List<Edit>> look) {
        List<String> now = List.copyOf(ids);
        ids.clear();
        return now.stream().flatMap(id -> look.apply(id).stream()).toList();
    }

    /** Takes up what a former leader left (rule 3.8). */
    private List<Edit> takeOver(View view, Instant now) {
        List<Edit> edits = new ArrayList<>();
        for (Service service : view.find(Table.SERVICES, By.ALL)) {
            if (owns(service.getSpec())) {
                known.add(service.getId());
                services.add(service.getId());
                Slots.of(view, service).forEach(restarts.history()::rebuild);
            }
        }
        for (Task task : view.find(Table.TASKS, By.ALL)) {
            if (task.getServiceId().isEmpty()) {
                continue;
            }
            Service service = view.get(Table.SERVICES, task.getServiceId());
            if (service == null) {
                // The task may still run, so it keeps its reservations, ports and volumes until its node reports the end.
                edits.add(new TaskEdits.Desire(task.getId(), TaskState.REMOVE));
            } else if (services.contains(task.getServiceId()) && TaskStates.runnable(task)) {
                takeUp(view, service, task, now);
            }
        }
        return edits;
    }

    private void takeUp(View view, Service service, Task task, Instant now) {
        if (TaskStates.dead(task) || TaskStates.onInvalidNode(view, task)) {
            ended.add(task.getId());
        }
        if (TaskStates.desires(task, TaskState.READY) && TaskStates.observed(task) <= TaskState.COMPLETE_VALUE) {
            restarts.resume(view, task, Slots.tasks(view, SlotKey.of(service, task)), now);
        }
    }

    private List<Edit> taskEnded(View view, String id, Instant now) {
        Task task = view.get(Table.TASKS, id);
        if (task == null || !TaskStates.runnable(task)) {
            return List.of();
        }
        Service service = view.get(Table.SERVICES, task.getServiceId());
        return service == null ? List.of() : taskEnded(view, service, task, now);
    }

    private List<Edit> reconcile(View view, String id, Instant now) {
        Service service = view.get(Table.SERVICES, id);
        if (service != null && !owns(service.getSpec())) {
            return List.of();
        }
        Service asked = service == null ? Service.getDefaultInstance() : service;
        Optional<Plan> step = plans.next(id, asked);
        if (step.isPresent()) {
            look(id);
            return edits(view, service, step.get(), now);
        }
        Plan plan = service == null ? abandon(view, id) : plan(view, service);
        List<Edit> edits = new ArrayList<>(edits(view, service, plans.begin(id, asked, plan), now));
        if (plans.has(id)) {
            look(id);
        }
        if (service != null) {
            edits.addAll(updates.update(view, service, plan.keep(), now));
        }
        return edits;
    }

    /** The service is gone: so must its tasks (rule 3.1.7). */
    private Plan abandon(View view, String serviceId) {
        updates.drop(serviceId);
        restarts.history().forgetService(serviceId);
        List<String> remove = view.find(Table.TASKS, By.service(serviceId)).stream()
                .filter(t -> !TaskStates.desires(t, TaskState.REMOVE))
                .map(Task::getId)
                .toList();
        return new Plan(List.of(), List.of(), remove, List.of(), List.of());
    }

    /** @param service null when it is gone, and then no task is created */
    final List<Edit> edits(View view, @Nullable Service service, Plan plan, Instant now) {
        List<Edit> edits = new ArrayList<>();
        if (service != null) {
            Service version = Versions.forNew(service);
            plan.create().forEach(key -> edits.add(new TaskEdits.Create(create(view, version, key, now))));
        }
        plan.shutDown().forEach(id -> edits.add(new TaskEdits.Desire(id, TaskState.SHUTDOWN)));
        plan.remove().forEach(id -> edits.add(new TaskEdits.Desire(id, TaskState.REMOVE)));
        plan.reap().forEach(id -> edits.add(new TaskEdits.Reap(id)));
        return edits;
    }

    /**
     * Makes a task that starts at once, or when those have stopped that were in its place: a node that was away for a moment
     * still runs them, as does one that a service left when it was scaled down and up again.
     */
    private Task create(View view, Service service, SlotKey key, Instant now) {
        List<Task> stopping = Slots.alive(view, key);
        if (stopping.isEmpty()) {
            return tasks.make(view, service, key, Jobs.goal(service));
        }
        Task task = tasks.make(view, service, key, TaskState.READY);
        restarts.starts().add(task, stopping, Duration.ZERO, now);
        return task;
    }

    /** Asks for a look at a task, in the next part of this pass. */
    void look(Task task) {
        ended.add(task.getId());
    }

    /** Asks for a look at a service, in this pass or the next one. */
    void look(String serviceId) {
        services.add(serviceId);
    }

    @Override
    public @Nullable Instant deadline() {
        if (next == Part.TAKE_OVER || !services.isEmpty() || !nodes.isEmpty() || !ended.isEmpty()) {
            return Instant.EPOCH;
        }
        Instant start = restarts.starts().deadline();
        Instant update = updates.deadline();
        if (start == null || update == null) {
            return start == null ? update : start;
        }
        return start.isBefore(update) ? start : update;
    }
}
