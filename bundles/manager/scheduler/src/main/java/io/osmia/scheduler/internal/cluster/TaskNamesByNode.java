package io.osmia.scheduler.internal.cluster;

import io.osmia.api.scheduling.NodeTasks;
import io.osmia.model.TaskFacts;
import io.osmia.model.TaskPlacement;
import io.osmia.wire.swarmkit.Task;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The service names and images of the tasks on each node, for affinities. Few clusters use affinities, so counting only
 * starts with the first query. Used by one thread at a time.
 */
final class TaskNamesByNode {

    private final Collection<Task> placed;
    /** By node id; null before the first query. */
    private @Nullable Map<String, Names> nodes;
    private boolean asked;

    /** The names on one node. */
    private static final class Names {
        final Tally<String> services = new Tally<>();
        final Tally<String> images = new Tally<>();
        final Tally<String> containers = new Tally<>();
        final Tally<String> labels = new Tally<>();
        @Nullable
        NodeTasks tasks;
    }

    /** @param placed all tasks with a node, as they are now */
    TaskNamesByNode(Collection<Task> placed) {
        this.placed = placed;
    }

    void add(Task task) {
        count(task, 1);
    }

    void remove(Task task) {
        count(task, -1);
    }

    private void count(Task task, int sign) {
        if (nodes == null || !TaskFacts.isWanted(task)) {
            return;
        }
        Names names = nodes.computeIfAbsent(task.getNodeId(), node -> new Names());
        names.services.add(task.getServiceAnnotations().getName(), sign);
        names.images.add(task.getSpec().getContainer().getImage(), sign);
        TaskPlacement.affinityNames(task).forEach(name -> names.containers.add(name, sign));
        TaskPlacement.affinityLabels(task).forEach(label -> names.labels.add(label, sign));
        names.tasks = null;
        if (names.services.isEmpty()) {
            nodes.remove(task.getNodeId());
        }
    }

    /** The service names and images of the node's active tasks. */
    NodeTasks of(String nodeId) {
        asked = true;
        if (nodes == null) {
            nodes = new HashMap<>();
            placed.forEach(this::add);
        }
        @Nullable Names names = nodes.get(nodeId);
        if (names == null) {
            return NodeTasks.NONE;
        }
        if (names.tasks == null) {
            names.tasks = new NodeTasks(names.services.counts().keySet(), names.images.counts().keySet(),
                    names.containers.counts().keySet(), names.labels.counts().keySet());
        }
        return names.tasks;
    }

    /** Whether {@link #of} was called since the last call of this method. */
    boolean takeQueried() {
        boolean was = asked;
        asked = false;
        return was;
    }
}
