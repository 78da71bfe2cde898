package io.osmia.plans.internal;

import io.osmia.scheduler.Objection;
import io.osmia.scheduler.TaskObjections;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.PendingTasks;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Explains why tasks would stay pending. One instance serves one request. */
final class PendingReasons {

    /** The objections of nodes are computed from all tasks of the cluster, so only a few services get them. */
    private static final int MOST_SERVICES = 10;
    private static final int MOST_NODES = 3;

    private final TaskObjections objections;
    private final Set<String> explained = new HashSet<>();

    PendingReasons(TaskObjections objections) {
        this.objections = objections;
    }

    /** Groups the pending tasks of one service by their reason. */
    List<PendingTasks> of(View view, List<Task> pending) {
        return pending.stream()
                .collect(Collectors.groupingBy(PendingReasons::reason, TreeMap::new, Collectors.toList()))
                .entrySet().stream()
                .map(group -> PendingTasks.newBuilder()
                        .setCount(group.getValue().size())
                        .setReason(group.getKey())
                        .addAllDetails(details(view, group.getValue().getFirst()))
                        .build())
                .toList();
    }

    private static String reason(Task task) {
        return task.getStatus().getErr().isEmpty() ? task.getStatus().getMessage() : task.getStatus().getErr();
    }

    /** The nodes with the fewest objections, since they are the closest to taking the task. */
    private List<String> details(View view, Task task) {
        if (task.getStatus().getState() != TaskState.PENDING || explained.size() == MOST_SERVICES
                || !explained.add(task.getServiceId())) {
            return List.of();
        }
        return objections.byNode(view, task).entrySet().stream()
                .filter(node -> task.getNodeId().isEmpty() || task.getNodeId().equals(node.getKey()))
                .filter(node -> !node.getValue().isEmpty() && HealthyNodes.isUp(view, node.getKey()))
                .sorted(Comparator.comparingInt(node -> node.getValue().size()))
                .limit(MOST_NODES)
                .map(node -> ObjectChanges.name(Objects.requireNonNull(view.get(Table.NODES, node.getKey()))) + ": "
                        + node.getValue().stream().map(Objection::text).collect(Collectors.joining("; ")))
                .toList();
    }
}
