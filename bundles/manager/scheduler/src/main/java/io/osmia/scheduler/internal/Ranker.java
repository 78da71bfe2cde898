package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.model.PredefinedNetworks;
import io.osmia.pluginhost.CallTracker;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.scheduler.FormerNodes;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.TentativePlacement;
import io.osmia.scheduler.internal.filter.Pipeline;
import io.osmia.scheduler.internal.filter.VolumeFilter;
import io.osmia.scheduler.internal.placement.GroupPlacement;
import io.osmia.scheduler.internal.placement.Placed;
import io.osmia.scheduler.internal.plugin.GuardedOrder;
import io.osmia.scheduler.internal.preemption.CheapestRooms;
import io.osmia.wire.swarmkit.Task;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Puts the tasks of a group, in their order, on the best nodes that pass the filters. Each method returns the tasks that got a node.
 *
 * @param assigned builds the task as it is stored with its node
 */
record Ranker(Round round, Strategies.Ready strategy, CallTracker tracker, Function<NodeState, Candidate> candidates,
        BiFunction<Task, NodeState, Task> assigned) {

    /** The fallback order when a strategy is disabled and the service allows another; ties are broken by node id. */
    private static final Comparator<Candidate> PLAIN = Comparator.comparingInt(Candidate::activeTasks)
            .thenComparing(candidate -> candidate.node().id());

    /**
     * Uses free room first, and then the room of tasks with a lower priority.
     *
     * @param vetoes gets the reason why such tasks did not give way
     */
    List<Placed> rank(Group group, Pipeline pipeline, List<String> vetoes) {
        boolean knownToBeFull = round.refusals.has(round.tentative, pipeline)
                || (round.mayDisplace(group) && round.preemption.isIndexed(group.sample(), pipeline));
        List<Placed> placed = knownToBeFull ? List.of() : inFreeRoom(group, pipeline, vetoes);
        return round.mayDisplace(group) ? withRest(placed, group, rest -> byDisplacing(rest, pipeline, vetoes))
                : placed;
    }

    /** As {@link #rank}, for a single task that also gets its cluster volumes. */
    List<Placed> rankWithVolumes(Group single, Pipeline pipeline, VolumeFilter volumes, List<String> vetoes) {
        Ranker attaching = assigning((task, node) -> volumes.attached(assigned.apply(task, node), node));
        List<Placed> placed = relaxations(single, pipeline, vetoes).stream()
                .filter(relaxed -> relaxed.passesAny(round.tentative.nodes()))
                .findFirst()
                .map(relaxed -> attaching.onBestOf(round.tentative.nodes(), single, relaxed))
                .orElse(List.of());
        return placed.isEmpty() && round.mayDisplace(single) ? attaching.byDisplacing(single, pipeline, vetoes)
                : placed;
    }

    private Ranker assigning(BiFunction<Task, NodeState, Task> other) {
        return new Ranker(round, strategy, tracker, candidates, other);
    }

    private List<Placed> inFreeRoom(Group group, Pipeline pipeline, List<String> vetoes) {
        List<Placed> placed = List.of();
        for (Pipeline relaxed : relaxations(group, pipeline, vetoes)) {
            placed = withRest(placed, group, rest -> fromShortlist(rest, relaxed));
        }
        return placed;
    }

    /** The filters to try in turn: each gives up one more soft constraint. A task of a network goes to a node that is cut off only after all that. */
    private List<Pipeline> relaxations(Group group, Pipeline pipeline, List<String> vetoes) {
        List<String> constraints = group.sample().getSpec().getPlacement().getConstraintsList();
        List<Pipeline> relaxed =
                pipeline.relaxed(round.plugins().current().compile(constraints, tracker), candidates, tracker);
        if (PredefinedNetworks.overlays(group.sample()).isEmpty()) {
            return relaxed;
        }
        Stream<Pipeline> connected = relaxed.stream().map(Pipeline::connected);
        if (round.connecting.passing(pipeline.connected()).orElse(null) instanceof String name
                && pipeline.passesAny(round.tentative.nodes().stream().filter(NodeState::isCutOff).toList())) {
            vetoes.add("no node that is cut off is used while node " + name + " may still connect");
            return connected.toList();
        }
        return Stream.concat(connected, relaxed.stream()).toList();
    }

    /** Gives the tasks the room of others (rule 4.7). */
    private List<Placed> byDisplacing(Group group, Pipeline pipeline, List<String> vetoes) {
        if (round.preemption.delay(pipeline).orElse(null) instanceof String delay) {
            vetoes.add(delay);
            return List.of();
        }
        Task sample = group.sample();
        CheapestRooms rooms = strategy.victimOrder(group, tracker, round.setup.time())
                .map(order -> round.preemption.rooms(sample, pipeline, order, strategy.informed(candidates)))
                .orElseGet(() -> round.preemption.rooms(sample, pipeline));
        Ranker taking = assigning((task, node) -> assigned.apply(task, rooms.take(task, node)));
        List<Placed> placed =
                rooms.place(group.tasks(), rest -> taking.inFreeRoom(group.only(rest), Pipeline.only(rooms), vetoes));
        if (placed.size() < group.tasks().size()) {
            vetoes.addAll(rooms.vetoes(sample));
        }
        return placed;
    }

    private List<Placed> fromShortlist(Group group, Pipeline pipeline) {
        TentativePlacement tentative = round.tentative;
        Collection<NodeState> nodes = strategy.allowsShortlist()
                ? new Shortlists(round.setup).nodes(tentative, group, strategy.first(), pipeline, tracker)
                : tentative.nodes();
        // Skips the strategy when no node passes, because groups that stay pending are retried often.
        List<Placed> placed = pipeline.passesAny(nodes) ? onBestOf(nodes, group, pipeline) : List.of();
        if (placed.size() == group.tasks().size()
                || nodes.size() == tentative.nodes().size()
                || !round.refusals.explain(tentative, pipeline).isEmpty()) {
            return placed;
        }
        // An evaluator may read more of a node than its key suggests, so the shortlist may have missed a node.
        return withRest(placed, group, rest -> onBestOf(tentative.nodes(), rest, pipeline));
    }

    private List<Placed> onBestOf(Collection<NodeState> nodes, Group group, Pipeline pipeline) {
        TentativePlacement tentative = round.tentative;
        FormerNodes former = round.setup.former();
        boolean chosen = nodes.size() == 1 && tentative.nodes().size() > 1; // the shortlist has already chosen by rank
        InstalledPlugin<SchedulingStrategy> first = strategy.first();
        if (first == null || chosen) {
            return new GroupPlacement(tentative, nodes, pipeline, PLAIN, List.of(), candidates, assigned, former)
                    .place(group.tasks());
        }
        Function<NodeState, Candidate> informed = strategy.informed(candidates);
        if (strategy.isCombination()) {
            return new GroupPlacement(tentative, nodes, pipeline, GuardedOrder.ties(former),
                    strategy.orders(group, tracker, round.setup.time()), informed, assigned, former)
                    .place(group.tasks());
        }
        GuardedOrder order = GuardedOrder.of(first, group.forPlugins(), tracker, round.setup.time(), former);
        return order.guard(
                () -> new GroupPlacement(tentative, nodes, pipeline, order, List.of(), informed, assigned, former)
                        .place(group.tasks()));
    }

    /** Tries the group's remaining tasks, and returns those that get a node together with the placed ones. */
    private static List<Placed> withRest(List<Placed> placed, Group group, Function<Group, List<Placed>> attempt) {
        if (placed.isEmpty()) {
            return attempt.apply(group);
        }
        List<Task> left = group.after(placed.size());
        return left.isEmpty() ? placed
                : Stream.concat(placed.stream(), attempt.apply(group.only(left)).stream()).toList();
    }
}
