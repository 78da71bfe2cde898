package io.osmia.shell.internal.command;

import io.osmia.settings.TaskReadiness;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The results of probes as commands show them.
 *
 * @param downNodes the last results of their tasks are outdated
 */
public record ProbeTexts(Set<String> downNodes) {

    /** Lists the nodes only if one of the tasks has passed a probe. */
    public static ProbeTexts ask(NodeConnection session, List<Task> tasks) {
        if (tasks.stream().allMatch(task -> ProbeResults.of(task.getStatus()).equals(ProbeResults.NONE))) {
            return new ProbeTexts(Set.of());
        }
        return new ProbeTexts(session.client().nodes().list().stream()
                .filter(node -> node.getStatus().getState() == NodeStatus.State.DOWN).map(Node::getId)
                .collect(Collectors.toSet()));
    }

    /** Empty for a task that has no readiness probe, or is not meant to run. */
    public String ready(Task task) {
        return TaskReadiness.word(task, downNodes.contains(task.getNodeId()));
    }

    public String roles(Task task) {
        return String.join(",", TaskReadiness.roles(task, downNodes.contains(task.getNodeId())));
    }
}
