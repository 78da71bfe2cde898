package io.osmia.control.internal.containers;

import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.ContainerTasks;
import io.osmia.wire.Rejections;
import io.osmia.wire.TaskFacts;
import io.osmia.wire.osmia.CountContainersResponse;
import io.osmia.wire.osmia.EngineContainer;
import io.osmia.wire.osmia.NodeLoad;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Task;
import java.util.Map;
import java.util.Optional;

/** Counts the containers and reservations of each node, for {@code docker info}. Ended tasks of services do not count. */
final class NodeLoads {

    private NodeLoads() {}

    static CountContainersResponse count(View view, ContainerTracker tracker) {
        CountContainersResponse.Builder loads = CountContainersResponse.newBuilder();
        for (Node node : view.find(Table.NODES, By.ALL)) {
            Optional<Map<String, EngineContainer>> reported = tracker.containers(node);
            NodeLoad.Builder load = NodeLoad.newBuilder();
            reported.ifPresent(containers -> containers.values().forEach(container -> add(load, container.getState())));
            for (Task task : view.find(Table.TASKS, By.node(node.getId()))) {
                if (Rejections.isOnNode(task)) {
                    Resources reserved = task.getSpec().getResources().getReservations();
                    load.setReservedNanoCpus(load.getReservedNanoCpus() + reserved.getNanoCpus())
                            .setReservedMemoryBytes(load.getReservedMemoryBytes() + reserved.getMemoryBytes());
                }
                if (TaskFacts.isRunning(task) && !task.getSpec().hasAttachment()
                        && (!ContainerTasks.is(task) || reported.isEmpty())) {
                    boolean away = ContainerTasks.is(task) || node.getStatus().getState() == NodeStatus.State.DOWN;
                    add(load, away ? ContainerTasks.UNREACHABLE : "running");
                }
            }
            loads.putNodes(node.getId(), load.build());
        }
        return loads.build();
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
