package io.osmia.scheduler.internal;

import io.osmia.api.NodeFacts;
import io.osmia.api.scheduling.GangStrategy;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.model.Succession;
import io.osmia.pluginhost.CallTracker;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.scheduler.internal.cluster.TentativePlacement;
import io.osmia.scheduler.internal.filter.VolumeUse;
import io.osmia.scheduler.internal.preemption.Room;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Places all waiting tasks of a service, or none (rules 4.4.16 and 4.4.17).
 *
 * @param asManyAsFit adds tasks to the tentative placement, as for other strategies
 */
record Gang(Round round, Strategies.Ready strategy, CallTracker tracker, Function<Group, GroupOutcome> asManyAsFit) {

    static boolean includes(Group group, Strategies.Ready strategy) {
        return strategy.gang().isPresent() && group.service() != null && Succession.awaitedId(group.sample()).isEmpty();
    }

    GroupOutcome place(Group due) {
        GangMembers members = GangMembers.of(round, Objects.requireNonNull(due.service()));
        if (members.areArriving()) {
            round.plugins().retries().request();
            return GroupOutcome.of(due, strategy, List.of(), List.of());
        }
        List<Task> waiting = members.waitingWith(due);
        if (waiting.isEmpty()) {
            return GroupOutcome.of(due, strategy, List.of(), List.of()); // they were placed with an earlier group
        }
        Group all = due.only(waiting);
        Runnable undo = undo();
        GroupOutcome outcome = asManyAsFit.apply(all);
        if (isAccepted(all, outcome)) {
            return GroupOutcome.of(all, strategy, outcome.decisions().stream().map(Gang::together)
                    .sorted(Comparator.comparing(decision -> !(decision instanceof Decision.Assign))).toList(),
                    List.of());
        }
        undo.run();
        List<Decision> decisions = new ArrayList<>(refusals(all, outcome));
        if (!members.placed().isEmpty()) {
            release(all, members).ifPresent(decisions::add);
        }
        return GroupOutcome.of(all, strategy, decisions, List.of());
    }

    private static Decision together(Decision decision) {
        return decision instanceof Decision.Assign one
                ? new Decision.Assign(one.task(), one.nodeVersion(), one.room(), true)
                : decision;
    }

    /** Returns what takes back all placements from now on. */
    private Runnable undo() {
        TentativePlacement.Mark mark = round.tentative.mark();
        VolumeUse volumes = round.volumes;
        return () -> {
            mark.restore();
            round.preemption.forgetUndone();
            round.volumes = volumes;
        };
    }

    private boolean isAccepted(Group all, GroupOutcome outcome) {
        List<NodeFacts> nodes = outcome.decisions().stream().filter(Decision.Assign.class::isInstance)
                .map(one -> Objects.requireNonNull(round.tentative.node(one.task().getNodeId())).facts()).toList();
        InstalledPlugin<SchedulingStrategy> gang = strategy.gang().orElseThrow();
        return !nodes.isEmpty()
                && tracker.askLocked(gang, () -> ((GangStrategy) gang.plugin()).accepts(all.forPlugins(), nodes));
    }

    private List<Decision> refusals(Group all, GroupOutcome outcome) {
        if (!outcome.placedSome()) {
            return outcome.decisions();
        }
        String name = "strategy " + strategy.gang().orElseThrow().name();
        String error = outcome.decisions().stream().filter(Decision.Refuse.class::isInstance).findFirst()
                .map(refusal -> refusal.task().getStatus().getErr() + "; " + name + " places the " + all.tasks().size()
                        + " waiting tasks together, and not all fit")
                .orElse("no suitable node (" + name + " rejects all nodes with free capacity)");
        return all.tasks().stream().flatMap(task -> TaskStatuses.refusal(task, error, false).stream()).toList();
    }

    /** Takes the room of other incomplete gangs, if that completes this one. */
    private Optional<Decision> release(Group all, GangMembers own) {
        List<Task> freed = new ArrayList<>();
        for (GangMembers other : own.yielding(round)) {
            if (!other.areRefused()) {
                round.plugins().retries().request(); // they may still fit
                continue;
            }
            freed.addAll(other.placed());
            Runnable undo = undo();
            freed.forEach(task -> round.tentative.leaveOut(task.getId()));
            boolean fits = isAccepted(all, asManyAsFit.apply(all));
            undo.run();
            if (fits) {
                List<Task> victims = freed.stream().filter(task -> !Room.isStopping(task)).toList();
                return victims.isEmpty() ? Optional.empty() : Optional.of(new Decision.Release(all.sample(), victims));
            }
        }
        return Optional.empty();
    }
}
