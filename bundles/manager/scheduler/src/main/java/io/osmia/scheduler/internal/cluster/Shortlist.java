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
 * Narrows the nodes for a group of tasks. For each branch of the preferences (rule 4.4.2), the result contains the best
 * suitable nodes, as many as there are tasks.
 *
 * @param most how many tasks there are
 * @param preferences labels over whose values the tasks are spread
 * @param labels all labels that the conditions and preferences look at; the nodes must be ranked with them
 * @param kind the filters that give the same answer for all nodes of a kind
 * @param node the other filters
 * @param cpus reservation of one task, in billionths of a processor
 * @param memory reservation of one task, in bytes
 */
public record Shortlist(
        int most,
        List<Label> preferences,
        Set<Label> labels,
        Predicate<NodeState> kind,
        Predicate<NodeState> node,
        long cpus,
        long memory) {

    /** When the list would exceed one in this many nodes, scanning all nodes is faster. */
    private static final int PART = 4;

    /**
     * The shortlist, or all nodes when narrowing does not pay.
     *
     * @param ranking computes the rank of a node for that ranking
     * @param rank computes the rank of a node for that ranking
     * @param others nodes whose rank for this group differs from the ranking; they are always included
     */
    public Collection<NodeState> of(
            TentativePlacement tentative, Ranking ranking, ToLongFunction<NodeState> rank, Set<NodeState> others) {
        int maxNodes = tentative.nodes().size() / PART;
        if (most + others.size() > maxNodes) {
            return tentative.nodes();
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
            if (!best(branch, others, found, maxNodes)) {
                return tentative.nodes();
            }
        }
        for (NodeState other : others) {
            if (other.known()) {
                found.add(other);
            }
        }
        return found;
    }

    /**
     * Shortcut for a single task: the best of the first nodes of all treaps. Null when one of those fails a filter.
     */
    private @Nullable NodeState best(Ranking ranking) {
        @Nullable TreapEntry best = null;
        for (NodeTreap treap : ranking.treaps()) {
            @Nullable TreapEntry first = kind.test(treap.sample()) ? treap.next(null, cpus, memory) : null;
            if (first != null && !node.test(first.node)) {
                return null;
            }
            best = first != null && (best == null || first.precedes(best)) ? first : best;
        }
        return best == null ? null : best.node;
    }

    private List<NodeTreap> suitable(Ranking ranking) {
        List<NodeTreap> suitable = new ArrayList<>();
        for (NodeTreap treap : ranking.treaps()) {
            if (kind.test(treap.sample())) {
                suitable.add(treap);
            }
        }
        return suitable;
    }

    /** The treaps of suitable kinds, grouped by the values of the preferences. */
    private Collection<List<NodeTreap>> branches(Ranking ranking, Set<NodeState> found) {
        Map<List<String>, List<NodeTreap>> branches = new LinkedHashMap<>();
        for (NodeTreap treap : ranking.treaps()) {
            NodeState sample = treap.sample();
            // a branch counts even if none of its nodes may get a task
            found.add(sample);
            if (kind.test(sample)) {
                branches.computeIfAbsent(Label.values(preferences, sample.facts()), any -> new ArrayList<>())
                        .add(treap);
            }
        }
        return branches.values();
    }

    /**
     * Adds the best nodes of a branch; false when that takes too many steps. A packing strategy may choose any amount
     * of free resources within the last rank, so each such amount contributes as many nodes as there are tasks.
     */
    private boolean best(List<NodeTreap> treaps, Set<NodeState> others, Set<NodeState> found, int maxNodes) {
        PriorityQueue<TreapEntry> first = new PriorityQueue<>(Math.max(1, treaps.size()));
        for (NodeTreap treap : treaps) {
            add(first, treap.next(null, cpus, memory));
        }
        int left = most;
        int looked = 0;
        @Nullable TreapEntry last = null;
        int likeLast = 0;
        while (!first.isEmpty() && (left > 0 || (last != null && last.byRoom && first.element().rank == last.rank))) {
            if (looked++ > maxNodes || found.size() > maxNodes) {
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
                NodeTreap treap = Objects.requireNonNull(best.treap);
                add(first, taken < most ? treap.next(best, cpus, memory) : treap.nextUnlike(best, cpus, memory));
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
