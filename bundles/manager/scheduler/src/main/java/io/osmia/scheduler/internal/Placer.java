package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.containment.CallTracker;
import io.osmia.containment.InstalledPlugin;
import io.osmia.model.Rejections;
import io.osmia.scheduler.FormerNodes;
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
import io.osmia.store.By;
import io.osmia.store.DataScheduling;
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

    /** Leaves an assigned task unchanged, for tasks without cluster volumes. */
    private static final BiFunction<Task, NodeState, Task> ALONE = (task, node) -> task;

    private final FailureMemory failures;
    private final PluginCalls plugins;
    private final Supplier<Instant> time;
    private final FormerNodes former;
    private final Shortlists shortlists;
    /** The use of volumes, including the tasks placed in this round; null between rounds. */
    private @Nullable VolumeUse volumes;
    private @Nullable DataScheduling localData;
    private final RefusalCache refusals = new RefusalCache();

    /** @param time clock for the time limits of plugins */
    Placer(FailureMemory failures, PluginCalls plugins, Supplier<Instant> time, FormerNodes former) {
        this.former = former;
        this.failures = failures;
        this.plugins = plugins;
        this.time = time;
        this.shortlists = new Shortlists(failures, time, former);
    }

    /**
     * Finds nodes for the tasks of each group, or the reason why there are none (rule 4.4).
     *
     * @param tentative receives the placed tasks
     */
    List<GroupOutcome> place(View view, TentativePlacement tentative, List<List<Task>> groups, Instant now) {
        refusals.clear();
        localData = new DataScheduling(view);
        volumes = Objects.requireNonNullElseGet(volumes, () -> VolumeUse.of(view));
        List<GroupOutcome> outcomes = plugins.inTurn(
                groups,
                tentative,
                (tasks, tracker) -> tentative.withoutPredecessor(tasks.getFirst(),
                        () -> place(view, tentative, tasks, tracker, now)),
                tasks -> Group.of(view, tasks), GroupOutcome::again);
        volumes = null; // the view must not stay reachable
        localData = null;
        return outcomes;
    }

    /** Finds nodes for a single group, with the strategy that it names. */
    GroupOutcome place(View view, TentativePlacement tentative, Group group, Instant now) {
        refusals.clear();
        localData = new DataScheduling(view);
        volumes = VolumeUse.of(view);
        GroupOutcome outcome = plugins.inTurn(
                List.of(group),
                tentative,
                (each, tracker) -> tentative.withoutPredecessor(each.sample(),
                        () -> placeWanted(view, tentative, each, tracker, now)),
                Function.identity(), GroupOutcome::again).getFirst();
        volumes = null;
        localData = null;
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
                (task, node) -> pipeline.at(view, task, node).objections(node,
                        view.find(Table.TASKS, By.node(node.id())).stream().filter(Rejections::isOnNode).toList()));
        List<Decision> decisions =
                new DataPlacer(Objects.requireNonNull(localData), fit,
                        (task, id) -> confirm(view, tentative, task, id, tracker, now),
                        (tasks, data) -> placeWith(view, tentative, group.only(tasks), data, strategy, tracker, now)
                                .decisions())
                        .place(group.tasks());
        return new GroupOutcome(group.serviceId(), group.serviceName(), strategy, decisions, List.of(), false);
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
        List<Placed> placed = List.of();
        if (!refusals.has(tentative, pipeline)) {
            for (Pipeline relaxed : pipeline.relaxed(constraints(group, tracker), candidates, tracker)) {
                placed = placeRest(placed, group, rest -> placeTogether(
                        tentative, rest, strategy, relaxed, candidates, tracker));
            }
        }
        return outcome(tentative, group, placed, strategy, pipeline);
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
            CallTracker tracker) {
        Collection<NodeState> nodes = strategy.allowsShortlist()
                ? shortlists.nodes(tentative, group, strategy.first(), pipeline, tracker)
                : tentative.nodes();
        // Skips the strategy when no node passes, because groups that stay pending are retried often.
        List<Placed> placed = pipeline.passesAny(nodes)
                ? place(tentative, nodes, group, strategy, pipeline, candidates, tracker, ALONE)
                : List.of();
        if (placed.size() == group.tasks().size()
                || nodes.size() == tentative.nodes().size()
                || !refusals.explain(tentative, pipeline).isEmpty()) {
            return placed;
        }
        // An evaluator may read more of a node than its key suggests, so the shortlist may have missed a node.
        return placeRest(placed, group, rest -> place(
                tentative, tentative.nodes(), rest, strategy, pipeline, candidates, tracker, ALONE));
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
        List<Placed> placed = new ArrayList<>();
        for (Task task : group.tasks()) {
            VolumeFilter volume = use.filter(task).orElseThrow();
            pipeline = conditions.and(volume);
            Group single = group.only(List.of(task));
            List<Placed> one = pipeline.relaxed(constraints(group, tracker), candidates, tracker).stream()
                    .filter(relaxed -> relaxed.passesAny(tentative.nodes()))
                    .findFirst()
                    .map(relaxed -> place(tentative, tentative.nodes(), single, strategy, relaxed, candidates, tracker,
                            volume::attached))
                    .orElse(List.of());
            if (one.isEmpty()) {
                break;
            }
            placed.addAll(one);
            use = use.with(one.stream().map(Placed::task));
        }
        GroupOutcome outcome = outcome(tentative, group, placed, strategy, pipeline);
        volumes = use; // set last, because a plugin's fault before this line takes the tasks back
        return outcome;
    }

    /** @param more adds the chosen volumes to an assigned task */
    private List<Placed> place(
            TentativePlacement tentative,
            Collection<NodeState> nodes,
            Group group,
            Strategies.Ready strategy,
            Pipeline pipeline,
            Function<NodeState, Candidate> candidates,
            CallTracker tracker,
            BiFunction<Task, NodeState, Task> more) {
        BiFunction<Task, NodeState, Task> assigned =
                (task, node) -> more.apply(TaskStatuses.assigned(task, node, TaskStatuses.ASSIGNED), node);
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
            Pipeline pipeline) {
        List<Decision> decisions = new ArrayList<>(group.tasks().size());
        for (Placed one : placed) {
            decisions.add(new Decision.Assign(one.task(), one.nodeVersion()));
        }
        List<Task> left = left(group, placed);
        List<Task> dropped = List.of();
        if (group.orphaned()) {
            dropped = left;
        } else if (!left.isEmpty()) {
            decisions.addAll(refuse(left, refusals.explain(tentative, pipeline),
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
        volumes = VolumeUse.of(view);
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
        if (!task.getNodeId().isEmpty()) { // otherwise the rest of its group may still fail
            plugins.worked(group, Strategies.BUILT_IN);
        }
        if (!explanation.isEmpty()) {
            return TaskStatuses.refusal(task, explanation, volumeWait);
        }
        Task supplied = volume.map(filter -> filter.attached(task, node)).orElse(task);
        Placed placed = Placed.of(TaskStatuses.assigned(supplied, node, TaskStatuses.CONFIRMED), node);
        tentative.place(placed.task());
        volumes = use.with(Stream.of(placed.task()));
        return Optional.of(new Decision.Assign(placed.task(), placed.nodeVersion()));
    }
}
