package io.osmia.containers.internal;

import io.osmia.model.ContainerTasks;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.CountContainersResponse;
import io.osmia.wire.osmia.EngineContainer;
import io.osmia.wire.osmia.NodeLoad;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Task;
import java.util.Map;

/** Counts the containers and reservations of each node, for {@code docker info}. Ended tasks of services do not count. */
final class NodeLoads {

    private NodeLoads() {}

    static CountContainersResponse count(View view, ContainerTracker tracker) {
        CountContainersResponse.Builder loads = CountContainersResponse.newBuilder();
        for (Node node : view.find(Table.NODES, By.ALL)) {
            Map<String, EngineContainer> reported = tracker.containers(node).orElse(Map.of());
            NodeLoad.Builder load = NodeLoad.newBuilder();
            reported.values().stream()
                    .filter(container -> !container.containsLabels(ContainerTasks.TASK_LABEL))
                    .forEach(shared -> add(load, shared.getState()));
            for (Task task : view.find(Table.TASKS, By.node(node.getId()))) {
                if (Rejections.isOnNode(task)) {
                    Resources reserved = task.getSpec().getResources().getReservations();
                    load.setReservedNanoCpus(load.getReservedNanoCpus() + reserved.getNanoCpus())
                            .setReservedMemoryBytes(load.getReservedMemoryBytes() + reserved.getMemoryBytes());
                }
                if (TaskFacts.isRunning(task) && !task.getSpec().hasAttachment()) {
                    add(load, state(task, node, reported));
                }
            }
            loads.putNodes(node.getId(), load.build());
        }
        return loads.build();
    }

    private static String state(Task task, Node node, Map<String, EngineContainer> reported) {
        if (ContainerTasks.is(task)) {
            EngineContainer container = reported.get(ContainerTasks.containerId(task));
            return container == null ? ContainerTasks.UNREACHABLE : container.getState();
        }
        return node.getStatus().getState() == NodeStatus.State.DOWN ? ContainerTasks.UNREACHABLE : "running";
    }

    private static void add(NodeLoad.Builder load, String state) {
        switch (state) {
            case "running", "restarting" -> load.setRunning(load.getRunning() + 1);
            case "paused" -> load.setPaused(load.getPaused() + 1);
            case ContainerTasks.UNREACHABLE -> load.setUnreachable(load.getUnreachable() + 1);
            default -> load.setStopped(load.getStopped() + 1);
        }
    }
}
