package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.containment.CallTracker;
import io.osmia.containment.InstalledPlugin;
import io.osmia.data.DataRound;
import io.osmia.data.DataScheduling;
import io.osmia.model.Rejections;
import io.osmia.scheduler.FormerNodes;
import io.osmia.scheduler.Objection;
import io.osmia.scheduler.internal.cluster.FailureMemory;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.TentativePlacement;
import io.osmia.scheduler.internal.filter.DataFilter;
import io.osmia.scheduler.internal.filter.DiskFilter;
import io.osmia.scheduler.internal.filter.Pipeline;
import io.osmia.scheduler.internal.filter.RefusalCache;
import io.osmia.scheduler.internal.filter.VolumeFilter;
import io.osmia.scheduler.internal.filter.VolumeUse;
import io.osmia.scheduler.internal.placement.GroupPlacement;
import io.osmia.scheduler.internal.placement.Placed;
import io.osmia.scheduler.internal.plugin.Constraints;
import io.osmia.scheduler.internal.plugin.GuardedOrder;
import io.osmia.scheduler.internal.preemption.CheapestRooms;
import io.osmia.scheduler.internal.preemption.Preemption;
import io.osmia.scheduler.internal.preemption.Priorities;
import io.osmia.scheduler.internal.preemption.Room;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses nodes for tasks. Places them in a {@link TentativePlacement}, so that the caller can take them back. Used by one thread.
 */
final class Placer {

    private static final String NO_NODE = "no suitable node";
    /** The fallback order when a strategy is disabled and the service allows another; ties are broken by node id. */
    private static final Comparator<Candidate> PLAIN = Comparator.comparingInt(Candidate::activeTasks)
            .thenComparing(candidate -> candidate.node().id());

    /** Builds a task as it is stored with its node, unless it has cluster volumes. */
    private static final BiFunction<Task, NodeState, Task> ASSIGN =
            (task, node) -> TaskStatuses.assigned(task, node, TaskStatuses.ASSIGNED);

    private final FailureMemory failures;
    private final PluginCalls plugins;
    private final Supplier<Instant> time;
    private final FormerNodes former;
    private final Priorities priorities;
    private final Shortlists shortlists;
    /** The use of volumes, including the tasks placed in this round; null between rounds. */
    private @Nullable VolumeUse volumes;
    private @Nullable DataRound localData;
    private @Nullable Preemption preemption;
    private final RefusalCache refusals = new RefusalCache();

    /** @param time clock for the time limits of plugins */
    Placer(FailureMemory failures, PluginCalls plugins, Supplier<Instant> time, FormerNodes former,
            Priorities priorities) {
        this.former = former;
        this.priorities = priorities;
        this.failures = failures;
        this.plugins = plugins;
        this.time = time;
        this.shortlists = new Shortlists(failures, time, former);
    }

    /** Begins a round, in which each call of {@link #place} or {@link #confirm} knows the decisions of the earlier ones. */
    void begin(View view, TentativePlacement tentative) {
        refusals.clear();
        localData = new DataRound(view);
        volumes = VolumeUse.of(view);
        preemption = new Preemption(view, tentative, priorities);
    }

    /** Ends the round, whose view must not stay reachable. */
    void end() {
        volumes = null;
        localData = null;
        preemption = null;
    }

    private Preemption preemption() {
        return Objects.requireNonNull(preemption);
    }

    private GroupOutcome again(Group group) {
        preemption().forgetUndone();
        return GroupOutcome.again(group);
    }

    /**
     * Finds nodes for the tasks of each group, or the reason why there are none (rule 4.4).
     *
     * @param tentative receives the placed tasks
     */
    List<GroupOutcome> place(View view, TentativePlacement tentative, List<List<Task>> groups, Instant now) {
        return plugins.inTurn(
                groups,
                tentative,
                (tasks, tracker) -> tentative.withoutPredecessor(tasks.getFirst(),
                        () -> place(view, tentative, tasks, tracker, now)),
                tasks -> Group.of(view, tasks), this::again);
    }

    /** Finds nodes for a single group, with the strategy that it names, in a round of its own. */
    GroupOutcome place(View view, TentativePlacement tentative, Group group, Instant now) {
        begin(view, tentative);
        GroupOutcome outcome = plugins.inTurn(
                List.of(group),
                tentative,
                (each, tracker) -> tentative.withoutPredecessor(each.sample(),
                        () -> placeWanted(view, tentative, each, tracker, now)),
                Function.identity(), GroupOutcome::again).getFirst();
        end();
        return outcome;
    }

    private GroupOutcome place(View view, TentativePlacement tentative, List<Task> tasks, CallTracker tracker,
            Instant now) {
        if (allWanted(tasks)) {
            return placeWanted(view, tentative, Group.of(view, tasks), tracker, now);
        }
        List<Task> wanted = tasks.stream().filter(TaskStatuses::wanted).toList();
        List<Decision> all = new ArrayList<>();
        tasks.stream()
                .filter(task -> !TaskStatuses.wanted(task))
                .forEach(task -> all.add(new Decision.Retire(TaskStatuses.retired(task))));
        if (wanted.isEmpty()) {
            return new GroupOutcome("", "", Strategies.BUILT_IN, all, List.of(), false);
        }
        GroupOutcome outcome = placeWanted(view, tentative, Group.of(view, wanted), tracker, now);
        all.addAll(outcome.decisions());
        return new GroupOutcome(
                outcome.serviceId(),
                outcome.serviceName(),
                outcome.strategy(),
                all,
                outcome.dropped(),
                outcome.again());
    }

    private static boolean allWanted(List<Task> tasks) {
        for (Task task : tasks) {
            if (!TaskStatuses.wanted(task)) {
                return false;
            }
        }
        return true;
    }

    private GroupOutcome placeWanted(View view, TentativePlacement tentative, Group group, CallTracker tracker,
            Instant now) {
        Strategies strategies = plugins.strategies(group);
        if (strategies instanceof Strategies.Unusable(String reason)) {
            return leave(group, reason);
        }
        if (!(strategies instanceof Strategies.Ready used)) {
            return GroupOutcome.postponed(group);
        }
        GroupOutcome outcome = DataScheduling.binds(view, group.sample())
                ? placeAtHomes(view, tentative, group, used, tracker, now)
                : placeWith(view, tentative, group, DataFilter.NONE, used, tracker, now);
        plugins.worked(group, used);
        return outcome;
    }

    private GroupOutcome placeAtHomes(View view, TentativePlacement tentative, Group group,
            Strategies.Ready strategy, CallTracker tracker, Instant now) {
        Pipeline pipeline = plugins.pipeline(group, node -> group.candidate(node, failures, now), tracker);
        DataFit fit = new DataFit(plugins.current(), tracker, id -> Optional.ofNullable(tentative.node(id)),
                (task, node) -> objections(view, group, pipeline.at(view, task, node), node));
        List<Decision> decisions =
                new DataPlacer(Objects.requireNonNull(localData), fit,
                        (task, id) -> confirm(view, tentative, task, id, tracker, now),
                        (tasks, data) -> placeWith(view, tentative, group.only(tasks), data, strategy, tracker, now)
                                .decisions())
                        .place(group.tasks());
        return new GroupOutcome(group.serviceId(), group.serviceName(), strategy, decisions, List.of(), false);
    }

    /** None if the node can make room: a task rather displaces others than leaves its data. */
    private List<Objection> objections(View view, Group group, Pipeline pipeline, NodeState node) {
        List<Objection> found = pipeline.objections(node,
                view.find(Table.TASKS, By.node(node.id())).stream().filter(Rejections::isOnNode).toList());
        if (found.isEmpty() || !mayDisplace(group)) {
            return found;
        }
        List<String> vetoes = new ArrayList<>();
        return preemption().room(group.sample(), pipeline, node, vetoes::add).isPresent() ? List.of()
                : found.stream().map(one -> new Objection(one.filter(), withVeto(one.text(), vetoes))).toList();
    }

    private boolean mayDisplace(Group group) {
        return priorities.outranksAny(group.sample()) && !group.orphaned();
    }

    private static String withVeto(String explanation, List<String> vetoes) {
        return vetoes.isEmpty() ? explanation : explanation + "; " + vetoes.getFirst();
    }

    /** A task that finds no other node restarts on its former one, although the disk there is nearly full. */
    private GroupOutcome placeWith(View view, TentativePlacement tentative, Group group, DataFilter data,
            Strategies.Ready strategy, CallTracker tracker, Instant now) {
        GroupOutcome outcome = placeWhereRoomIs(tentative, group, data, strategy, tracker, now);
        int placed = outcome.placed();
        if (placed == group.tasks().size() || group.orphaned() || !refusals.hasUnusableDisk(tentative)) {
            return outcome;
        }
        return outcome.replacing(group.tasks().stream().skip(placed).flatMap(task -> DiskFilter.restartNodes(view, task)
                .filter(id -> tentative.node(id) instanceof NodeState node && node.diskUnusable() && data.passes(node))
                .flatMap(id -> confirm(view, tentative, task, id, tracker, now).stream())
                .filter(Decision.Assign.class::isInstance).findFirst().stream()).toList());
    }

    private GroupOutcome placeWhereRoomIs(
            TentativePlacement tentative,
            Group group,
            DataFilter data,
            Strategies.Ready strategy,
            CallTracker tracker,
            Instant now) {
        Function<NodeState, Candidate> candidates = node -> group.candidate(node, failures, now);
        Pipeline common = plugins.pipeline(group, candidates, tracker);
        Pipeline pipeline = data.excludedNodeIds().isEmpty() ? common : common.and(data);
        VolumeUse use = Objects.requireNonNull(volumes);
        if (use.filter(group.sample()).isPresent()) {
            return placeOneByOne(tentative, group, strategy, pipeline, candidates, tracker, use);
        }
        boolean skipped = refusals.has(tentative, pipeline)
                || (mayDisplace(group) && preemption().isIndexed(group.sample(), pipeline));
        List<Placed> placed =
                skipped ? List.of() : placeRelaxing(tentative, group, strategy, pipeline, candidates, tracker, ASSIGN);
        if (!mayDisplace(group)) {
            return outcome(tentative, group, placed, strategy, pipeline, List.of());
        }
        List<String> vetoes = new ArrayList<>();
        placed = placeRest(placed, group,
                rest -> displace(tentative, rest, strategy, pipeline, candidates, tracker, ASSIGN, vetoes));
        return outcome(tentative, group, placed, strategy, pipeline, vetoes);
    }

    /** Gives up one soft constraint after the other. */
    private List<Placed> placeRelaxing(TentativePlacement tentative, Group group, Strategies.Ready strategy,
            Pipeline pipeline,
            Function<NodeState, Candidate> candidates, CallTracker tracker,
            BiFunction<Task, NodeState, Task> assigned) {
        List<Placed> placed = List.of();
        for (Pipeline relaxed : pipeline.relaxed(constraints(group, tracker), candidates, tracker)) {
            placed = placeRest(placed, group,
                    rest -> placeTogether(tentative, rest, strategy, relaxed, candidates, tracker, assigned));
        }
        return placed;
    }

    /**
     * Places tasks that fit on no node in the room of others (rule 4.7).
     *
     * @param vetoes gets the reason why tasks of a lower priority did not give way
     */
    private List<Placed> displace(TentativePlacement tentative, Group group, Strategies.Ready strategy,
            Pipeline pipeline,
            Function<NodeState, Candidate> candidates, CallTracker tracker, BiFunction<Task, NodeState, Task> assigned,
            List<String> vetoes) {
        if (preemption().delay(pipeline).orElse(null) instanceof String delay) {
            vetoes.add(delay);
            return List.of();
        }
        Task sample = group.sample();
        CheapestRooms rooms = strategy.victimOrder(group, tracker, time)
                .map(order -> preemption().rooms(sample, pipeline, order, strategy.informed(candidates)))
                .orElseGet(() -> preemption().rooms(sample, pipeline));
        List<Placed> placed = rooms.place(group.tasks(),
                rest -> placeRelaxing(tentative, group.only(rest), strategy, Pipeline.only(rooms), candidates, tracker,
                        (task, node) -> assigned.apply(task, rooms.take(task, node))));
        if (placed.size() < group.tasks().size()) {
            vetoes.addAll(rooms.vetoes(sample));
        }
        return placed;
    }

    private Constraints constraints(Group group, CallTracker tracker) {
        return plugins.current().compile(group.sample().getSpec().getPlacement().getConstraintsList(), tracker);
    }

    /** Tries to place the group's remaining tasks, and returns them together with the placed ones. */
    private static List<Placed> placeRest(List<Placed> placed, Group group, Function<Group, List<Placed>> place) {
        if (placed.isEmpty()) {
            return place.apply(group);
        }
        List<Task> left = left(group, placed);
        if (left.isEmpty()) {
            return placed;
        }
        List<Placed> all = new ArrayList<>(placed);
        all.addAll(place.apply(group.only(left)));
        return all;
    }

    private List<Placed> placeTogether(
            TentativePlacement tentative,
            Group group,
            Strategies.Ready strategy,
            Pipeline pipeline,
            Function<NodeState, Candidate> candidates,
            CallTracker tracker,
            BiFunction<Task, NodeState, Task> assigned) {
        Collection<NodeState> nodes = strategy.allowsShortlist()
                ? shortlists.nodes(tentative, group, strategy.first(), pipeline, tracker)
                : tentative.nodes();
        // Skips the strategy when no node passes, because groups that stay pending are retried often.
        List<Placed> placed = pipeline.passesAny(nodes)
                ? place(tentative, nodes, group, strategy, pipeline, candidates, tracker, assigned)
                : List.of();
        if (placed.size() == group.tasks().size()
                || nodes.size() == tentative.nodes().size()
                || !refusals.explain(tentative, pipeline).isEmpty()) {
            return placed;
        }
        // An evaluator may read more of a node than its key suggests, so the shortlist may have missed a node.
        return placeRest(placed, group, rest -> place(
                tentative, tentative.nodes(), rest, strategy, pipeline, candidates, tracker, assigned));
    }

    /**
     * Places tasks with cluster volumes one at a time: a volume given to one task may be unavailable for the next, on
     * any node (rule 4.6).
     */
    private GroupOutcome placeOneByOne(
            TentativePlacement tentative,
            Group group,
            Strategies.Ready strategy,
            Pipeline conditions,
            Function<NodeState, Candidate> candidates,
            CallTracker tracker,
            VolumeUse before) {
        VolumeUse use = before;
        Pipeline pipeline = conditions;
        List<String> vetoes = new ArrayList<>();
        List<Placed> placed = new ArrayList<>();
        for (Task task : group.tasks()) {
            VolumeFilter volume = use.filter(task).orElseThrow();
            pipeline = conditions.and(volume);
            Group single = group.only(List.of(task));
            BiFunction<Task, NodeState, Task> assigned =
                    (each, node) -> volume.attached(ASSIGN.apply(each, node), node);
            List<Placed> one = pipeline.relaxed(constraints(group, tracker), candidates, tracker).stream()
                    .filter(relaxed -> relaxed.passesAny(tentative.nodes()))
                    .findFirst()
                    .map(relaxed -> place(tentative, tentative.nodes(), single, strategy, relaxed, candidates, tracker,
                            assigned))
                    .orElse(List.of());
            if (one.isEmpty() && mayDisplace(group)) {
                one = displace(tentative, single, strategy, pipeline, candidates, tracker, assigned, vetoes);
            }
            if (one.isEmpty()) {
                break;
            }
            placed.addAll(one);
            use = use.with(one.stream().map(Placed::task));
        }
        GroupOutcome outcome = outcome(tentative, group, placed, strategy, pipeline, vetoes);
        volumes = use; // set last, because a plugin's fault before this line takes the tasks back
        return outcome;
    }

    /** @param assigned builds the task as it is stored with its node */
    private List<Placed> place(
            TentativePlacement tentative,
            Collection<NodeState> nodes,
            Group group,
            Strategies.Ready strategy,
            Pipeline pipeline,
            Function<NodeState, Candidate> candidates,
            CallTracker tracker,
            BiFunction<Task, NodeState, Task> assigned) {
        boolean chosen = nodes.size() == 1 && tentative.nodes().size() > 1; // the shortlist has already chosen by rank
        InstalledPlugin<SchedulingStrategy> first = strategy.first();
        if (first == null || chosen) {
            return new GroupPlacement(tentative, nodes, pipeline, PLAIN, List.of(), candidates, assigned, former)
                    .place(group.tasks());
        }
        Function<NodeState, Candidate> informed = strategy.informed(candidates);
        if (strategy.isCombination()) {
            return new GroupPlacement(tentative, nodes, pipeline, GuardedOrder.ties(former),
                    strategy.orders(group, tracker, time), informed, assigned, former).place(group.tasks());
        }
        GuardedOrder order = GuardedOrder.of(first, group.forPlugins(), tracker, time, former);
        return order.guard(
                () -> new GroupPlacement(tentative, nodes, pipeline, order, List.of(), informed, assigned, former)
                        .place(group.tasks()));
    }

    private GroupOutcome outcome(
            TentativePlacement tentative,
            Group group,
            List<Placed> placed,
            Strategies.Ready strategy,
            Pipeline pipeline,
            List<String> vetoes) {
        List<Decision> decisions = new ArrayList<>(group.tasks().size());
        for (Placed one : placed) {
            decisions.add(new Decision.Assign(one.task(), one.nodeVersion(), preemption().takenBy(one.task())));
        }
        List<Task> left = left(group, placed);
        List<Task> dropped = List.of();
        if (group.orphaned()) {
            dropped = left;
        } else if (!left.isEmpty()) {
            decisions.addAll(refuse(left, withVeto(refusals.explain(tentative, pipeline), vetoes),
                    pipeline.waitsForVolumeUsers(tentative.nodes())));
        }
        return new GroupOutcome(group.serviceId(), group.serviceName(), strategy, decisions, dropped, false);
    }

    /** The tasks that got no node. Tasks are placed in order, so these are the last ones. */
    private static List<Task> left(Group group, List<Placed> placed) {
        return group.tasks().subList(placed.size(), group.tasks().size());
    }

    private static GroupOutcome leave(Group group, String reason) {
        boolean drop = group.orphaned();
        return new GroupOutcome(
                group.serviceId(),
                group.serviceName(),
                Strategies.BUILT_IN,
                drop ? List.of() : refuse(group.tasks(), reason),
                drop ? group.tasks() : List.of(),
                false);
    }

    static List<Decision> refuse(List<Task> tasks, String explanation) {
        return refuse(tasks, explanation, false);
    }

    private static List<Decision> refuse(List<Task> tasks, String explanation, boolean volumeWait) {
        String error = explanation.isEmpty() ? NO_NODE : NO_NODE + " (" + explanation + ")";
        return tasks.stream().flatMap(task -> TaskStatuses.refusal(task, error, volumeWait).stream()).toList();
    }

    /**
     * The result of {@link #confirm} for one task.
     *
     * @param decision the decision to write, if any
     * @param again whether a plugin failed, so that the task must be checked again
     */
    record Confirmation(Optional<Decision> decision, boolean again) {}

    /**
     * Whether tasks that already have their nodes may run there (rule 4.5.3).
     *
     * @param tentative receives the confirmed tasks
     */
    List<Confirmation> confirm(View view, TentativePlacement tentative, List<Task> tasks, Instant now) {
        return plugins.inTurn(
                tasks,
                tentative,
                (task, tracker) -> tentative.withoutPredecessor(task,
                        () -> new Confirmation(confirm(view, tentative, task, task.getNodeId(), tracker, now), false)),
                task -> Group.of(view, List.of(task)), _ -> new Confirmation(Optional.empty(), true));
    }

    private Optional<Decision> confirm(View view, TentativePlacement tentative, Task task, String nodeId,
            CallTracker tracker,
            Instant now) {
        if (!TaskStatuses.wanted(task)) {
            return Optional.of(new Decision.Retire(TaskStatuses.retired(task)));
        }
        @Nullable NodeState node = tentative.node(nodeId);
        if (node == null) {
            return Optional.empty();
        }
        Group group = Group.of(view, List.of(task));
        VolumeUse use = Objects.requireNonNull(volumes);
        Optional<VolumeFilter> volume = use.filter(task);
        Pipeline conditions = plugins.pipeline(group, each -> group.candidate(each, failures, now), tracker);
        Pipeline pipeline = volume.map(conditions::and).orElse(conditions).at(view, task, node);
        String explanation = pipeline.summary(List.of(node));
        boolean volumeWait = !explanation.isEmpty() && pipeline.waitsForVolumeUsers(List.of(node));
        List<String> vetoes = new ArrayList<>();
        Room room = explanation.isEmpty() || !mayDisplace(group) ? null
                : preemption().room(task, pipeline, node, vetoes::add).orElse(null);
        if (!task.getNodeId().isEmpty()) { // otherwise the rest of its group may still fail
            plugins.worked(group, Strategies.BUILT_IN);
        }
        if (room != null) {
            preemption().take(task, room);
        } else if (!explanation.isEmpty()) {
            return TaskStatuses.refusal(task, withVeto(explanation, vetoes), volumeWait);
        }
        Task supplied = volume.map(filter -> filter.attached(task, node)).orElse(task);
        Placed placed = Placed
                .of(TaskStatuses.assigned(supplied, room == null ? node : room.freed(), TaskStatuses.CONFIRMED), node);
        tentative.place(placed.task());
        volumes = use.with(Stream.of(placed.task()));
        return Optional.of(new Decision.Assign(placed.task(), placed.nodeVersion(), room));
    }
}
