package io.osmia.scheduler.internal;

import io.osmia.model.TaskFacts;
import io.osmia.pluginhost.CallTracker;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.filter.DataFilter;
import io.osmia.scheduler.internal.filter.DiskFilter;
import io.osmia.scheduler.internal.filter.Pipeline;
import io.osmia.scheduler.internal.filter.VolumeFilter;
import io.osmia.scheduler.internal.filter.VolumeUse;
import io.osmia.scheduler.internal.placement.Placed;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Chooses nodes for the tasks of one round (rule 4.4). Each list of equal tasks takes four steps:
 *
 * <ol>
 * <li>{@link #group}: unwanted tasks are retired, and the others get their service and its strategy.
 * <li>{@link #filter}: the conditions that a node has to meet.
 * <li>{@link Ranker#rank}: the strategy picks the best of those nodes.
 * <li>{@link #assign}: each task gets its node, or the reason why it waits.
 * </ol>
 */
record Placer(Round round) {

    /** @param again whether a plugin failed, so that the task must be checked again */
    record Confirmation(Optional<Decision> decision, boolean again) {}

    /** Finds nodes for the tasks of each group, or the reason why there are none. */
    List<GroupOutcome> place(List<List<Task>> groups) {
        return round.plugins().inTurn(groups, round.tentative, this::placeOrSwap, tasks -> Group.of(round.view, tasks),
                this::again);
    }

    private GroupOutcome placeOrSwap(List<Task> tasks, CallTracker tracker) {
        GroupOutcome outcome = round.tentative.withoutPredecessor(tasks.getFirst(), () -> group(tasks, tracker));
        return outcome.with(new Swaps(round, tracker).resolve(tasks.getFirst(), outcome.decisions()));
    }

    /** Finds nodes for a single group, with the strategy that it names. */
    GroupOutcome place(Group group) {
        return round.plugins().inTurn(List.of(group), round.tentative,
                (_, tracker) -> round.tentative.withoutPredecessor(group.sample(), () -> withStrategy(group, tracker)),
                Function.identity(), this::again).getFirst();
    }

    /** Whether tasks that already have their nodes may run there (rule 4.5.3). */
    List<Confirmation> confirm(List<Task> tasks) {
        return round.plugins().inTurn(tasks, round.tentative, this::confirmOrSwap,
                task -> Group.of(round.view, List.of(task)), _ -> new Confirmation(Optional.empty(), true));
    }

    private Confirmation confirmOrSwap(Task task, CallTracker tracker) {
        Optional<Decision> decision = round.tentative.withoutPredecessor(task,
                () -> new NodeCheck(round, tracker).confirm(task, task.getNodeId()));
        return new Confirmation(
                new Swaps(round, tracker).resolve(task, decision.stream().toList()).stream().findFirst(), false);
    }

    private GroupOutcome again(Group group) {
        round.preemption.forgetUndone();
        return GroupOutcome.again(group);
    }

    private GroupOutcome group(List<Task> tasks, CallTracker tracker) {
        List<Decision> retirements = new ArrayList<>();
        for (Task task : tasks) {
            if (!TaskFacts.isWanted(task)) {
                retirements.add(TaskStatuses.retirement(task));
            }
        }
        if (retirements.isEmpty()) {
            return withStrategy(Group.of(round.view, tasks), tracker);
        }
        List<Task> wanted = tasks.stream().filter(TaskFacts::isWanted).toList();
        return wanted.isEmpty() ? new GroupOutcome("", "", Strategies.BUILT_IN, retirements, List.of(), false)
                : withStrategy(Group.of(round.view, wanted), tracker).after(retirements);
    }

    private GroupOutcome withStrategy(Group group, CallTracker tracker) {
        return switch (round.plugins().strategies(group)) {
            case Strategies.Measuring _ -> GroupOutcome.of(group, Strategies.BUILT_IN, List.of(), List.of());
            case Strategies.Unusable(String reason) -> group.orphaned()
                    ? GroupOutcome.of(group, Strategies.BUILT_IN, List.of(), group.tasks())
                    : GroupOutcome.of(group, Strategies.BUILT_IN, TaskStatuses.noNode(group.tasks(), reason, false),
                            List.of());
            case Strategies.Ready strategy -> {
                GroupOutcome outcome = Gang.includes(group, strategy)
                        ? new Gang(round, strategy, tracker, all -> asManyAsFit(all, strategy, tracker)).place(group)
                        : asManyAsFit(group, strategy, tracker);
                round.plugins().worked(group, strategy);
                yield outcome;
            }
        };
    }

    private GroupOutcome asManyAsFit(Group group, Strategies.Ready strategy, CallTracker tracker) {
        return DataScheduling.binds(round.view, group.sample()) ? followData(group, strategy, tracker)
                : choose(group, DataFilter.NONE, strategy, tracker);
    }

    /** Tasks with local data go to the nodes that have them. The strategy chooses for the others. */
    private GroupOutcome followData(Group group, Strategies.Ready strategy, CallTracker tracker) {
        Pipeline pipeline = filter(group, DataFilter.NONE, tracker);
        NodeCheck check = new NodeCheck(round, tracker);
        DataFit fit =
                new DataFit(round.plugins().current(), tracker, id -> Optional.ofNullable(round.tentative.node(id)),
                        (task, node) -> check.vetoes(group, pipeline.at(round.view, task, node), node));
        DataPlacer placer = new DataPlacer(round.localData, fit, check::confirm,
                (tasks, data) -> choose(group.only(tasks), data, strategy, tracker).decisions());
        return GroupOutcome.of(group, strategy, placer.place(group.tasks()), List.of());
    }

    private GroupOutcome choose(Group group, DataFilter data, Strategies.Ready strategy, CallTracker tracker) {
        Pipeline pipeline = filter(group, data, tracker);
        Ranker ranker = new Ranker(round, strategy, tracker, round.candidates(group),
                (task, node) -> TaskStatuses.assigned(task, node, TaskStatuses.ASSIGNED));
        List<String> vetoes = new ArrayList<>();
        GroupOutcome outcome = round.volumes.filter(group.sample()).isPresent()
                ? oneByOne(group, pipeline, ranker, vetoes)
                : assign(group, ranker.rank(group, pipeline, vetoes), strategy, pipeline, vetoes);
        return restartOnFullDisks(outcome, group, data, tracker);
    }

    private Pipeline filter(Group group, DataFilter data, CallTracker tracker) {
        Pipeline common = round.plugins().pipeline(group, round.candidates(group), tracker);
        return data.excludedNodeIds().isEmpty() ? common : common.and(data);
    }

    /** A cluster volume that one task gets may be unavailable for the next, on any node, so each task is filtered anew (rule 4.6). */
    private GroupOutcome oneByOne(Group group, Pipeline conditions, Ranker ranker, List<String> vetoes) {
        VolumeUse use = round.volumes;
        Pipeline pipeline = conditions;
        List<Placed> placed = new ArrayList<>();
        for (Task task : group.tasks()) {
            VolumeFilter volumes = use.filter(task).orElseThrow();
            pipeline = conditions.and(volumes);
            List<Placed> one = ranker.rankWithVolumes(group.only(List.of(task)), pipeline, volumes, vetoes);
            if (one.isEmpty()) {
                break;
            }
            placed.addAll(one);
            use = use.with(one.stream().map(Placed::task));
        }
        GroupOutcome outcome = assign(group, placed, ranker.strategy(), pipeline, vetoes);
        round.volumes = use; // set last, because a plugin's fault before this line takes the tasks back
        return outcome;
    }

    private GroupOutcome assign(Group group, List<Placed> placed, Strategies.Ready strategy, Pipeline pipeline,
            List<String> vetoes) {
        List<Decision> decisions = new ArrayList<>(group.tasks().size());
        for (Placed one : placed) {
            decisions.add(new Decision.Assign(one.task(), one.nodeVersion(), round.preemption.takenBy(one.task())));
        }
        List<Task> left = group.after(placed.size());
        if (!group.orphaned() && !left.isEmpty()) {
            String reason = TaskStatuses.withVeto(round.refusals.explain(round.tentative, pipeline), vetoes);
            decisions.addAll(TaskStatuses.noNode(left, reason, pipeline.waitsForVolumeUsers(round.tentative.nodes())));
        }
        return GroupOutcome.of(group, strategy, decisions, group.orphaned() ? left : List.of());
    }

    /** A task that finds no other node restarts on its former one, although the disk there is nearly full. */
    private GroupOutcome restartOnFullDisks(GroupOutcome outcome, Group group, DataFilter data, CallTracker tracker) {
        List<Task> left = group.after(outcome.placed());
        if (left.isEmpty() || group.orphaned() || !round.refusals.hasUnusableDisk(round.tentative)) {
            return outcome;
        }
        return outcome.replacing(left.stream().flatMap(task -> DiskFilter.restartNodes(round.view, task)
                .filter(id -> round.tentative.node(id) instanceof NodeState node && node.diskUnusable()
                        && data.passes(node))
                .flatMap(id -> new NodeCheck(round, tracker).confirm(task, id).stream())
                .filter(Decision.Assign.class::isInstance).findFirst().stream()).toList());
    }
}
