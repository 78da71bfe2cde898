package io.osmia.scheduler.internal.placement;

import io.osmia.api.scheduling.Candidate;
import io.osmia.scheduler.FormerNodes;
import io.osmia.scheduler.internal.cluster.Label;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.TentativePlacement;
import io.osmia.scheduler.internal.filter.Pipeline;
import io.osmia.scheduler.internal.plugin.WeightedOrder;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds nodes for the tasks of one group, in a tentative placement (rule 4.4). */
public final class GroupPlacement {

    private final TentativePlacement tentative;
    private final Collection<NodeState> nodes;
    private final Pipeline pipeline;
    private final Comparator<Candidate> order;
    private final List<WeightedOrder> combined;
    private final Function<NodeState, Candidate> candidates;
    private final BiFunction<Task, NodeState, Task> assigned;
    private final FormerNodes former;
    private final List<Placed> placed = new ArrayList<>();

    /**
     * @param tentative gets the tasks
     * @param nodes all nodes, or a shortlist
     * @param order a total order, the preferred node first
     * @param combined the orders of several strategies, whose ties {@code order} then breaks; empty for a single strategy
     * @param candidates a node as the strategy sees it now
     * @param assigned builds the task as it is stored with its node
     */
    public GroupPlacement(
            TentativePlacement tentative,
            Collection<NodeState> nodes,
            Pipeline pipeline,
            Comparator<Candidate> order,
            List<WeightedOrder> combined,
            Function<NodeState, Candidate> candidates,
            BiFunction<Task, NodeState, Task> assigned,
            FormerNodes former) {
        this.former = former;
        this.tentative = tentative;
        this.nodes = nodes;
        this.pipeline = pipeline;
        this.order = order;
        this.combined = combined;
        this.candidates = candidates;
        this.assigned = assigned;
    }

    /** Places as many of the equal tasks as fit, in their order. */
    public List<Placed> place(List<Task> tasks) {
        if (nodes.size() == 1) {
            placeOn(nodes.iterator().next(), tasks);
        } else {
            place(tree(tasks.getFirst(), tasks.size()), tasks.iterator(), tasks.size());
        }
        return List.copyOf(placed);
    }

    /** Places tasks on the only candidate without calling the strategy; the usual case for a single task. */
    private void placeOn(NodeState only, List<Task> tasks) {
        for (Task task : tasks) {
            if (!(placed.isEmpty() ? pipeline.passes(only) : pipeline.stillPasses(only))) {
                return;
            }
            assign(task, only);
        }
    }

    private Branch tree(Task task, int size) {
        List<Label> preferences = Label.preferences(task.getSpec().getPlacement());
        Branch root = new Branch();
        for (NodeState node : nodes) {
            int active = node.activeTasks(task.getServiceId());
            Branch branch = root;
            for (Label preference : preferences) {
                branch = branch.branch(preference.value(node.facts()));
                branch.add(active);
                branch.addFormer(former.tasksOn(node.id()));
            }
            @Nullable BestNodes best = branch.best();
            if (best == null) {
                // In a combination each suitable node counts for the ranks of the others.
                best = new BestNodes(combined.isEmpty() ? size : nodes.size(), order);
                branch.best(best);
            }
            best.offer(ranked(node), pipeline::passes);
        }
        return root;
    }

    /** Places up to {@code most} tasks in the branch, and returns their number. */
    private long place(Branch branch, Iterator<Task> tasks, long most) {
        @Nullable BestNodes best = branch.best();
        if (best != null) {
            return placeOnNodes(best.nodes(), tasks, most);
        }
        List<Branch> open = new ArrayList<>(branch.branches());
        open.sort(Comparator.comparingLong(Branch::formerTasks).reversed());
        long done = 0;
        // Terminates, because a round that leaves tasks over closes at least one full branch.
        while (done < most && !open.isEmpty()) {
            Map<Branch, Long> shares = Branch.shares(open, most - done);
            for (Branch each : List.copyOf(open)) {
                long share = shares.getOrDefault(each, 0L);
                long got = share == 0 ? 0 : place(each, tasks, share);
                each.add(got);
                done += got;
                if (got < share) {
                    open.remove(each);
                }
            }
        }
        return done;
    }

    /** Gives each task to the best node, which is ranked again afterwards (rule 4.4.5). */
    private long placeOnNodes(List<NodeState> nodes, Iterator<Task> tasks, long most) {
        NodeQueue open = combined.isEmpty()
                ? new SortedQueue(Comparator.comparing(BestNodes.Ranked::candidate, order))
                : new WeightedQueue(combined, order);
        nodes.forEach(node -> open.add(ranked(node)));
        long done = 0;
        while (done < most) {
            BestNodes.@Nullable Ranked best = open.poll();
            if (best == null) {
                break;
            }
            if (pipeline.stillPasses(best.node())) {
                assign(tasks.next(), best.node());
                if (combined.isEmpty() || pipeline.stillPasses(best.node())) {
                    open.add(ranked(best.node()));
                }
                done++;
            }
        }
        return done;
    }

    /** The node as the strategy sees it now. */
    private BestNodes.Ranked ranked(NodeState node) {
        return new BestNodes.Ranked(node, candidates.apply(node));
    }

    private void assign(Task task, NodeState node) {
        Placed one = Placed.of(assigned.apply(task, node), node);
        tentative.place(one.task());
        placed.add(one);
    }
}
