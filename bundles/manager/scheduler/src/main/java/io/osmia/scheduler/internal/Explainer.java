package io.osmia.scheduler.internal;

import io.osmia.model.ExecutorNeed;
import io.osmia.model.Rejections;
import io.osmia.model.Succession;
import io.osmia.pluginhost.CallTracker;
import io.osmia.pluginhost.Containment;
import io.osmia.scheduler.Objection;
import io.osmia.scheduler.internal.cluster.Accounting;
import io.osmia.scheduler.internal.cluster.FailureMemory;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.filter.DataFilter;
import io.osmia.scheduler.internal.filter.Pipeline;
import io.osmia.scheduler.internal.filter.VolumeUse;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataPlacement;
import io.osmia.volumerecords.DataPlacement.Anywhere;
import io.osmia.volumerecords.DataPlacement.OnNode;
import io.osmia.volumerecords.DataPlacement.Wait;
import io.osmia.volumerecords.DataRound;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
        Pipeline common =
                Pipeline.of(task, ExecutorNeed.of(task.getSpec()), group.underlay(), group.forPlugins(), plugins,
                        containment::setAside,
                        node -> group.candidate(node, failures, Instant.EPOCH), tracker, _ -> {});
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
        if (task.getNodeId().isEmpty() && DataScheduling.binds(view, task)) {
            DataFit fit = new DataFit(plugins, tracker, id -> Optional.ofNullable(states.get(id)),
                    (_, node) -> objections.getOrDefault(node.id(), List.of()));
            DataPlacement placement = new DataRound(view).place(task, fit).placement();
            objections.replaceAll((node, found) -> Stream.concat(found.stream(),
                    dataReasons(view, placement, Objects.requireNonNull(states.get(node)), found).stream()
                            .map(text -> new Objection(Objection.LOCAL_VOLUMES, text)))
                    .toList());
        }
        return objections;
    }

    private static List<String> dataReasons(View view, DataPlacement placement, NodeState node, List<Objection> found) {
        return switch (placement) {
            case Anywhere(List<Set<String>> exclusions) -> {
                DataFilter filter = new DataFilter(exclusions.getLast());
                yield filter.passes(node) ? List.of() : filter.reasons(node, List.of());
            }
            case OnNode(String home) -> elsewhere(view, home, node);
            case Wait(String reason, List<String> homes) ->
                homes.isEmpty() || (homes.contains(node.id()) && found.isEmpty()) ? List.of(reason)
                        : elsewhere(view, homes.getFirst(), node);
        };
    }

    private static List<String> elsewhere(View view, String home, NodeState node) {
        return home.equals(node.id()) ? List.of() : List.of("its volumes are on " + DataNodes.name(view, home));
    }

    static boolean isAccounted(Task task) {
        return task.getStatus().getStateValue() >= TaskState.ASSIGNED_VALUE && !Rejections.isOver(task);
    }

    static NodeState state(Node node, List<Task> tasks) {
        Accounting accounting = new Accounting();
        accounting.put(node);
        tasks.forEach(accounting::place);
        return Objects.requireNonNull(accounting.tentative().node(node.getId()));
    }
}
