package io.osmia.scheduler.internal.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes that matter to a group of tasks: among them are the best ones that may get a task, as many as there are tasks,
 * for each branch of the preferences (rule 4.4.2). Looks at few others, unless nearly all nodes matter.
 *
 * @param most how many tasks there are
 * @param preferences labels over whose values the tasks are spread
 * @param labels all labels that the conditions and preferences look at; the nodes must be ranked with them
 * @param kind the conditions that have the same answer for all nodes of a kind
 * @param node the other conditions
 * @param cpus what one task needs, in billionths of a processor
 * @param memory what one task needs, in bytes
 */
public record Shortlist(
        int most,
        List<Label> preferences,
        Set<Label> labels,
        Predicate<NodeState> kind,
        Predicate<NodeState> node,
        long cpus,
        long memory) {

    /** When it would have more than this part of the nodes, a look at each of them is quicker. */
    private static final int PART = 4;

    /**
     * The nodes, or all that exist.
     *
     * @param ranking the nodes in the order of the strategy
     * @param rank the rank of a node there
     * @param others nodes for which another rank counts
     */
    public Collection<NodeState> of(
            Trial trial, Ranking ranking, ToLongFunction<NodeState> rank, Set<NodeState> others) {
        int bearable = trial.nodes().size() / PART;
        if (most + others.size() > bearable) {
            return trial.nodes();
        }
        ranking.refresh(rank);
        if (most == 1 && preferences.isEmpty() && others.isEmpty() && !ranking.isByRoom()) {
            @Nullable NodeState best = best(ranking);
            if (best != null) {
                return List.of(best);
            }
        }
        Set<NodeState> found = new LinkedHashSet<>();
        for (List<NodeTreap> branch : preferences.isEmpty() ? List.of(suitable(ranking)) : branches(ranking, found)) {
            if (!best(branch, others, found, bearable)) {
                return trial.nodes();
            }
        }
        for (NodeState other : others) {
            if (other.known()) {
                found.add(other);
            }
        }
        return found;
    }

    /** The best node, if the first one of each shelf may get the task: most services have a single task, anywhere. */
    private @Nullable NodeState best(Ranking ranking) {
        @Nullable TreapEntry best = null;
        for (NodeTreap shelf : ranking.shelves()) {
            @Nullable TreapEntry first = kind.test(shelf.sample()) ? shelf.next(null, cpus, memory) : null;
            if (first != null && !node.test(first.node)) {
                return null;
            }
            best = first != null && (best == null || first.precedes(best)) ? first : best;
        }
        return best == null ? null : best.node;
    }

    private List<NodeTreap> suitable(Ranking ranking) {
        List<NodeTreap> suitable = new ArrayList<>();
        for (NodeTreap shelf : ranking.shelves()) {
            if (kind.test(shelf.sample())) {
                suitable.add(shelf);
            }
        }
        return suitable;
    }

    /** The shelves with suitable kinds, by the values of the preferences. */
    private Collection<List<NodeTreap>> branches(Ranking ranking, Set<NodeState> found) {
        Map<List<String>, List<NodeTreap>> branches = new LinkedHashMap<>();
        for (NodeTreap shelf : ranking.shelves()) {
            NodeState sample = shelf.sample();
            // a branch counts even if none of its nodes may get a task
            found.add(sample);
            if (kind.test(sample)) {
                branches.computeIfAbsent(Label.values(preferences, sample.facts()), any -> new ArrayList<>())
                        .add(shelf);
            }
        }
        return branches.values();
    }

    /**
     * Adds the best nodes of a branch; false when that takes too long. If the strategy chooses among equal ranks by room, any
     * room of the last rank may be its choice: so each of them gets as many nodes as there are tasks.
     */
    private boolean best(List<NodeTreap> shelves, Set<NodeState> others, Set<NodeState> found, int bearable) {
        PriorityQueue<TreapEntry> first = new PriorityQueue<>(Math.max(1, shelves.size()));
        for (NodeTreap shelf : shelves) {
            add(first, shelf.next(null, cpus, memory));
        }
        int left = most;
        int looked = 0;
        @Nullable TreapEntry last = null;
        int likeLast = 0;
        while (!first.isEmpty() && (left > 0 || (last != null && last.byRoom && first.element().rank == last.rank))) {
            if (looked++ > bearable || found.size() > bearable) {
                return false;
            }
            TreapEntry best = first.remove();
            int taken = last != null && last.isLike(best) ? likeLast : 0;
            if (taken < most && !others.contains(best.node) && node.test(best.node)) {
                found.add(best.node);
                left--;
                last = best;
                likeLast = ++taken;
            }
            if (left > 0 || best.byRoom) {
                NodeTreap shelf = Objects.requireNonNull(best.shelf);
                add(first, taken < most ? shelf.next(best, cpus, memory) : shelf.nextUnlike(best, cpus, memory));
            }
        }
        return true;
    }

    private static void add(PriorityQueue<TreapEntry> first, @Nullable TreapEntry next) {
        if (next != null) {
            first.add(next);
        }
    }
}
