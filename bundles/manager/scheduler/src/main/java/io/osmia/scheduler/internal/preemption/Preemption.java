package io.osmia.scheduler.internal.preemption;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.VictimSet;
import io.osmia.model.Succession;
import io.osmia.model.TaskFacts;
import io.osmia.scheduler.internal.cluster.Facts;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.TakenPort;
import io.osmia.scheduler.internal.cluster.TentativePlacement;
import io.osmia.scheduler.internal.filter.ConnectingNodes;
import io.osmia.scheduler.internal.filter.Filter;
import io.osmia.scheduler.internal.filter.Pipeline;
import io.osmia.scheduler.internal.plugin.GuardedVictimOrder;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The preemptions of one scheduling round (rule 4.7). A victim stays in the accounting until it has stopped, beside the task that gets its
 * room, so no third task can take that room. Used by one thread at a time.
 */
public final class Preemption {

    /** An index has an entry for each node. */
    private static final int MOST_INDICES = 32;

    /** Groups that agree in this find the same rooms. */
    private record Demand(int priority, List<Filter> filters) {}

    private final View view;
    private final TentativePlacement tentative;
    private final ConnectingNodes connecting;
    private final Priorities priorities;
    /** By the id of the task that gets the room. */
    private final Map<String, Room> taken = new LinkedHashMap<>();
    /** A search reads the tasks of all nodes, and many groups may have the same demand. */
    private final Map<Demand, RoomIndex> indices = new HashMap<>();
    private final Map<NodeState, List<Task>> stored = new HashMap<>();
    private VictimRules rules;

    public Preemption(View view, TentativePlacement tentative, ConnectingNodes connecting, Priorities priorities) {
        this.view = view;
        this.tentative = tentative;
        this.connecting = connecting;
        this.priorities = priorities;
        this.rules = new VictimRules(view, priorities);
    }

    /**
     * The room that the node could make for the task.
     *
     * @param vetoes gets the reasons why tasks whose end would help may not give way
     */
    public Optional<Room> room(Task task, Pipeline pipeline, NodeState node, Consumer<String> vetoes) {
        return room(task, pipeline, node, (_, _) -> 0, vetoes);
    }

    private Optional<Room> room(Task task, Pipeline pipeline, NodeState node, Comparator<Task> preference,
            Consumer<String> vetoes) {
        if (!node.ready()) {
            return Optional.empty();
        }
        int priority = rules.priority(task);
        NodeState trial = node.trial();
        List<Task> stopping = new ArrayList<>();
        List<Task> lower = new ArrayList<>();
        for (Task other : stored.computeIfAbsent(node, _ -> view.find(Table.TASKS, By.node(node.id())))) {
            if (other.getServiceId().isEmpty() || !tentative.has(other.getId())) {
                continue;
            }
            if (rules.isStopping(other)) {
                stopping.add(other);
            } else if (rules.priority(other) < priority) {
                lower.add(other);
            } else if (sharesRoomWithPredecessor(other)) {
                trial.vacate(other);
            }
        }
        return new RoomSearch(rules, task, pipeline, trial, preference, vetoes).find(stopping, lower);
    }

    /** The accounting has both tasks of a slot during a stop-first update, although they never run together. */
    private boolean sharesRoomWithPredecessor(Task task) {
        String id = Succession.awaitedId(task);
        return tentative.has(id) && view.get(Table.TASKS, id) instanceof Task old && !rules.isStopping(old)
                && old.getNodeId().equals(task.getNodeId())
                && NodeState.reservation(old).equals(NodeState.reservation(task))
                && TakenPort.of(old).equals(TakenPort.of(task))
                && old.getAssignedGenericResourcesList().equals(task.getAssignedGenericResourcesList());
    }

    /** Why no task gives way yet under a new leader. */
    public Optional<String> delay(Pipeline pipeline) {
        return connecting.passing(pipeline)
                .map(name -> "no task can be preempted while node " + name + ", which has room, may still connect");
    }

    /** Whether {@link #rooms} is cheap, because an earlier group had the same demand. It includes the nodes with free room. */
    public boolean isIndexed(Task task, Pipeline pipeline) {
        return !indices.isEmpty() && connecting.isEmpty() && pipeline.dependsOnNodesAlone()
                && indices.containsKey(new Demand(rules.priority(task), pipeline.ofRoom().filters()));
    }

    public CheapestRooms rooms(Task task, Pipeline pipeline) {
        if (!pipeline.dependsOnNodesAlone()) {
            return new CheapestRooms(this, index(task, pipeline), pipeline);
        }
        if (indices.size() > MOST_INDICES) {
            indices.clear();
        }
        Pipeline room = pipeline.ofRoom();
        RoomIndex shared = indices.computeIfAbsent(new Demand(rules.priority(task), room.filters()),
                _ -> index(task, room));
        return new CheapestRooms(this, shared, pipeline);
    }

    /** With the order of a strategy, which only holds for one group. */
    public CheapestRooms rooms(Task task, Pipeline pipeline, GuardedVictimOrder order,
            Function<NodeState, Candidate> candidates) {
        Map<Room, VictimSet> sets = new IdentityHashMap<>();
        Comparator<Room> chosen =
                Comparator.comparing(room -> sets.computeIfAbsent(room, _ -> forPlugins(room, candidates)),
                        order.ofSets());
        Comparator<Room> cost = Comparator.comparingInt(Room::priority)
                .thenComparing((one, other) -> one.victims().isEmpty() ? 0 : chosen.compare(one, other))
                .thenComparing(Room::compareCost);
        Map<String, VictimSet.Victim> victims = new HashMap<>();
        Comparator<Task> preference = Comparator
                .comparing(victim -> victims.computeIfAbsent(victim.getId(), _ -> forPlugins(victim)), order.ofTasks());
        return new CheapestRooms(this,
                new RoomIndex(tentative, rules, cost, (node, vetoes) -> room(task, pipeline, node, preference, vetoes)),
                pipeline);
    }

    private RoomIndex index(Task task, Pipeline pipeline) {
        return new RoomIndex(tentative, rules, Room::compareCost, (node, vetoes) -> room(task, pipeline, node, vetoes));
    }

    private VictimSet forPlugins(Room room, Function<NodeState, Candidate> candidates) {
        return new VictimSet(candidates.apply(room.freed()), room.victims().stream().map(this::forPlugins).toList());
    }

    private VictimSet.Victim forPlugins(Task victim) {
        Annotations about = view.get(Table.SERVICES, victim.getServiceId()) instanceof Service service
                ? service.getSpec().getAnnotations()
                : victim.getServiceAnnotations();
        return new VictimSet.Victim(about.getName(), about.getLabelsMap(), rules.priority(victim),
                Facts.amounts(NodeState.reservation(victim)), TaskFacts.isRunning(victim));
    }

    public void take(Task task, Room room) {
        taken.put(task.getId(), room);
        room.victims().forEach(rules::choose);
    }

    /** Null for a task that has found free room. */
    public @Nullable Room takenBy(Task task) {
        return taken.isEmpty() ? null : taken.get(task.getId());
    }

    /** Forgets the victims of the tasks that were taken back after the fault of a plugin. */
    public void forgetUndone() {
        indices.clear();
        taken.keySet().removeIf(id -> !tentative.has(id));
        rules = new VictimRules(view, priorities);
        taken.values().forEach(room -> room.victims().forEach(rules::choose));
    }

}
