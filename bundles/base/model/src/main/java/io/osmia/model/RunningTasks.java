package io.osmia.model;

import io.osmia.wire.Unobserved;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The released counts of running tasks, which scripts and monitors read (rules 1.4.21 and 10.3.8). They follow SwarmKit's state and not
 * the condition: they include unready and stopping tasks, and of the unconfirmed ones leave out only the unobserved.
 */
public final class RunningTasks {
    private RunningTasks() {}

    public static boolean includes(Task task) {
        return task.getStatus().getState() == TaskState.RUNNING && !Unobserved.is(task.getStatus());
    }

    /** The tasks that commands count, which also leave out those on a DOWN node. */
    public static List<Task> among(List<Task> tasks, List<Node> nodes) {
        Set<String> down = nodes.stream().filter(node -> node.getStatus().getState() == NodeStatus.State.DOWN)
                .map(Node::getId).collect(Collectors.toSet());
        return tasks.stream().filter(task -> includes(task) && !down.contains(task.getNodeId())).toList();
    }
}
