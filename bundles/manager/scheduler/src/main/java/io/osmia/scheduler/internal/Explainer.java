package io.osmia.scheduler.internal;

import io.osmia.containment.CallTracker;
import io.osmia.containment.Containment;
import io.osmia.model.ExecutorNeed;
import io.osmia.model.Rejections;
import io.osmia.model.Succession;
import io.osmia.scheduler.Objection;
import io.osmia.scheduler.internal.cluster.Accounting;
import io.osmia.scheduler.internal.cluster.FailureMemory;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.filter.DataFilter;
import io.osmia.scheduler.internal.filter.Pipeline;
import io.osmia.scheduler.internal.filter.VolumeUse;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.store.By;
import io.osmia.store.DataUse;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs the filters for one task on every node of a view. It does not use the scheduler's state, so a follower can run it. */
final class Explainer {

    private Explainer() {}

    /** See {@link io.osmia.scheduler.TaskObjections#byNode}. */
    static SortedMap<String, List<Objection>> byNode(
            View view, Task task, ConstraintCompiler plugins, Containment containment, CallTracker tracker) {
        Group group = Group.of(view, List.of(task));
        // Only the running scheduler knows recent failures; the filters of plugins see none here.
        FailureMemory failures = new FailureMemory();
        Pipeline common = Pipeline.of(task, ExecutorNeed.of(task.getSpec()), group.forPlugins(), plugins, containment::setAside,
                node -> group.candidate(node, failures, Instant.EPOCH), tracker);
        Pipeline pipeline = VolumeUse.of(view).filter(task).map(common::and).orElse(common);

        SortedMap<String, List<Objection>> objections = new TreeMap<>();
        Map<String, NodeState> states = new HashMap<>();
        for (Node node : view.find(Table.NODES, By.ALL)) {
            List<Task> others = view.find(Table.TASKS, By.node(node.getId())).stream()
                    .filter(other -> !other.getId().equals(task.getId()) && isAccounted(other))
                    .filter(other -> !other.getId().equals(Succession.awaitedId(task)))
                    .toList();
            NodeState state = state(node, others);
            states.put(node.getId(), state);
            objections.put(node.getId(), pipeline.at(view, task, state).objections(state, others));
        }
        DataUse use = DataUse.of(view, task);
        if (task.getNodeId().isEmpty() && use.binds()) {
            HomeChoice homes =
                    new HomeChoice(view, new DataPartners(view), (_, node) -> objections.getOrDefault(node, List.of()),
                            (user, node) -> HomeChoice.allows(plugins, tracker, user, states.get(node)));
            HomeChoice.Home home = homes.of(use);
            DataFilter filter = home.isFree() ? homes.filters(use, home).getLast() : DataFilter.NONE;
            objections.replaceAll((node, found) -> Stream.concat(found.stream(),
                    dataReasons(view, home, filter, Objects.requireNonNull(states.get(node)), found).stream()
                            .map(text -> new Objection(Objection.LOCAL_VOLUMES, text)))
                    .toList());
        }
        return objections;
    }

    private static List<String> dataReasons(View view, HomeChoice.Home home, DataFilter filter, NodeState node,
            List<Objection> found) {
        if (home.isFree()) {
            return filter.passes(node) ? List.of() : filter.reasons(node, List.of());
        }
        if (node.id().equals(home.nodeId())) {
            return found.isEmpty() && !home.obstacle().isEmpty() ? List.of(home.obstacle()) : List.of();
        }
        return List.of(home.nodeId().isEmpty() ? home.obstacle()
                : "its volumes are on " + SlotHomes.nodeName(view, home.nodeId()));
    }

    static boolean isAccounted(Task task) {
        return task.getStatus().getStateValue() >= TaskState.ASSIGNED_VALUE && !Rejections.isOver(task);
    }

    private static NodeState state(Node node, List<Task> tasks) {
        Accounting accounting = new Accounting();
        accounting.put(node);
        tasks.forEach(accounting::place);
        return Objects.requireNonNull(accounting.tentative().node(node.getId()));
    }
}
