package io.osmia.deployments.internal;

import io.osmia.model.TaskFacts;
import io.osmia.settings.ConditionRules;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.Optional;

/** Tells whether a service only lacks tasks because of a node that is away. That is no fault of its new version. */
final class LostNodes {

    private LostNodes() {}

    /** The host name of such a node; empty if there is none, or if a task is also missing on a node that works. */
    static Optional<String> awaitedBy(View view, Service service) {
        Optional<String> lost = Optional.empty();
        for (Task task : view.find(Table.TASKS, By.service(service.getId()))) {
            if (!(view.get(Table.NODES, task.getNodeId()) instanceof Node node)) {
                continue;
            }
            if (node.getStatus().getState() == NodeStatus.State.READY) {
                if (TaskFacts.isAlive(task) && !ConditionRules.reported(task).isUp()
                        && task.getStatus().getState() != TaskState.READY) {
                    return Optional.empty();
                }
            } else if (task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE
                    || task.getStatus().getState() == TaskState.ORPHANED) {
                lost = Optional.of(node.getDescription().getHostname());
            }
        }
        return lost;
    }
}
