package io.osmia.scheduler.internal.preemption;

import io.osmia.model.Displacement;
import io.osmia.model.TaskFacts;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.filter.Pipeline;
import io.osmia.store.machine.Batches;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds the fewest victims of the lowest priority on one node (rule 4.7.2). The number is exact if one resource is short, or if one victim is
 * enough. Otherwise the search is greedy, and only ensures that each victim is needed.
 */
final class RoomSearch {

    /** All victims are marked in one transaction. */
    private static final int MOST_VICTIMS = Batches.MAX_CHANGES - 1;

    /** Among tasks of one priority: those that have not started, the small ones, the young ones. */
    private static final Comparator<Task> LEAST_LOSS = Comparator.comparing(TaskFacts::isRunning)
            .thenComparingLong(task -> NodeState.reservation(task).getMemoryBytes())
            .thenComparingLong(task -> NodeState.reservation(task).getNanoCpus())
            .thenComparingLong(task -> -task.getMeta().getCreatedAt().getSeconds())
            .thenComparing(Task::getId);

    private final VictimRules rules;
    private final Task task;
    private final Pipeline pipeline;
    private final NodeState trial;
    private final Comparator<Task> preference;
    private final Consumer<String> vetoes;
    private final List<Task> victims = new ArrayList<>(1);

    /**
     * @param preference orders the tasks of one priority
     * @param vetoes gets the reasons why tasks whose end would help may not give way
     */
    RoomSearch(VictimRules rules, Task task, Pipeline pipeline, NodeState trial, Comparator<Task> preference,
            Consumer<String> vetoes) {
        this.preference = preference;
        this.rules = rules;
        this.task = task;
        this.pipeline = pipeline;
        this.trial = trial;
        this.vetoes = vetoes;
    }

    /**
     * Changes both lists.
     *
     * @param stopping the node's tasks that stop anyway
     * @param lower its other tasks with a lower priority
     */
    Optional<Room> find(List<Task> stopping, List<Task> lower) {
        stopping.forEach(trial::vacate);
        lower.forEach(trial::vacate);
        if (!pipeline.passes(trial)) {
            return Optional.empty();
        }
        lower.forEach(trial::occupy);
        if (!fits() && !chooseFromLowest(lower)) {
            return Optional.empty();
        }
        spareUnneeded(stopping);
        return Optional.of(new Room(trial, victims, stopping,
                victims.isEmpty() ? Integer.MIN_VALUE : rules.priority(victims.getLast())));
    }

    /** Admits one priority after the other, and its tasks in the order of the preference. */
    private boolean chooseFromLowest(List<Task> lower) {
        lower.sort(this::compareLoss);
        for (int end = 1; end <= lower.size(); end++) {
            if (end < lower.size() && compareRank(lower.get(end), lower.get(end - 1)) == 0) {
                continue;
            }
            if (chooseFrom(new ArrayList<>(lower.subList(0, end)))) {
                if (victims.size() > 1) {
                    victims.sort(this::compareLoss);
                    spareUnneeded(victims);
                }
                return true;
            }
            victims.forEach(trial::occupy);
            victims.clear();
        }
        return false;
    }

    private int compareLoss(Task one, Task other) {
        int byRank = compareRank(one, other);
        return byRank != 0 ? byRank : LEAST_LOSS.compare(one, other);
    }

    private int compareRank(Task one, Task other) {
        int byPriority = Integer.compare(rules.priority(one), rules.priority(other));
        return byPriority != 0 ? byPriority : preference.compare(one, other);
    }

    private boolean chooseFrom(List<Task> pool) {
        while (!pool.isEmpty() && victims.size() < MOST_VICTIMS) {
            Task next = pool.remove(mostHelpful(pool));
            if (rules.veto(next, victims).orElse(null) instanceof String veto) {
                vetoes.accept(Displacement.name(next) + " cannot be preempted: " + veto);
                continue;
            }
            victims.add(next);
            trial.vacate(next);
            if (fits()) {
                return true;
            }
        }
        return false;
    }

    /** The index of the first task that covers the most of what is still missing. */
    private int mostHelpful(List<Task> pool) {
        if (pool.size() == 1) {
            return 0;
        }
        Shortage shortage = new Shortage(task, trial);
        int best = 0;
        double most = 0;
        for (int i = 0; i < pool.size(); i++) {
            double covered = shortage.coveredBy(pool.get(i));
            if (covered > most) {
                best = i;
                most = covered;
            }
        }
        return best;
    }

    /** Takes the tasks out of the list without whose end there is room too, the last one first. */
    private void spareUnneeded(List<Task> vacated) {
        for (int i = vacated.size() - 1; i >= 0; i--) {
            trial.occupy(vacated.get(i));
            if (fits()) {
                vacated.remove(i);
            } else {
                trial.vacate(vacated.get(i));
            }
        }
    }

    private boolean fits() {
        return pipeline.stillPasses(trial);
    }
}
