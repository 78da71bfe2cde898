package io.osmia.scheduler.internal.preemption;

import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.filter.Filter;
import io.osmia.scheduler.internal.filter.Pipeline;
import io.osmia.scheduler.internal.placement.Placed;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Passes the suitable nodes on which room for the next task of a group costs the least, so strategies and preferences choose among them
 * as usual (rule 4.7.3).
 */
public final class CheapestRooms implements Filter {

    private final Preemption round;
    private final RoomIndex index;
    private final Pipeline pipeline;
    /** The tiers that have no node for the group, each with its arrivals at that time. */
    private final Map<RoomIndex.Tier, Integer> exhausted = new HashMap<>();

    CheapestRooms(Preemption round, RoomIndex index, Pipeline pipeline) {
        this.round = round;
        this.index = index;
        this.pipeline = pipeline;
    }

    /**
     * Offers dearer and dearer rooms, until all tasks are placed or no room is left.
     *
     * @param pass places as many of these tasks as this filter allows
     */
    public List<Placed> place(List<Task> tasks, Function<List<Task>, List<Placed>> pass) {
        List<Placed> placed = new ArrayList<>(tasks.size());
        while (placed.size() < tasks.size() && cheapest() instanceof RoomIndex.Tier tier) {
            int arrivals = tier.arrivals();
            if (!placed.addAll(pass.apply(tasks.subList(placed.size(), tasks.size())))) {
                exhausted.put(tier, arrivals);
            }
        }
        return placed;
    }

    private RoomIndex.@Nullable Tier cheapest() {
        for (RoomIndex.Tier tier : index.tiers()) {
            if (!tier.isEmpty() && (exhausted.isEmpty() || exhausted.getOrDefault(tier, 0) != tier.arrivals())) {
                return tier;
            }
        }
        return null;
    }

    /** Gives the task the room of a node that has just passed, and returns that node without the victims. */
    public NodeState take(Task task, NodeState node) {
        Room room = Objects.requireNonNull(index.offer(node)).room();
        round.take(task, room);
        return room.freed();
    }

    /** The reasons why tasks do not give way on the first node that would then suit the task. */
    public List<String> vetoes(Task task) {
        List<String> vetoes = new ArrayList<>();
        for (NodeState node : index.vetoed()) {
            if (round.room(task, pipeline, node, vetoes::add).isEmpty() && !vetoes.isEmpty()) {
                break;
            }
        }
        return vetoes;
    }

    @Override
    public boolean passes(NodeState node) {
        return index.offer(node) instanceof RoomIndex.Offer offer && offer.tier() == cheapest()
                && pipeline.passes(offer.room().freed());
    }

    @Override
    public String name() {
        return "priority";
    }

    @Override
    public String explain(List<NodeState> failing) {
        return Filter.on("no task can be preempted", failing);
    }

    @Override
    public boolean changing() {
        return true;
    }
}
