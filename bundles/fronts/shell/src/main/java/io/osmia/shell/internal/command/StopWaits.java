package io.osmia.shell.internal.command;

import io.osmia.client.NodeName;
import io.osmia.model.GoDuration;
import io.osmia.settings.UpdateTimes;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;

/** Says what the stop of a task waits for. */
public record StopWaits(List<Node> nodes) {

    /** Such as "its node n1, which is DOWN". */
    public String reason(Task task) {
        Optional<Node> node = nodes.stream().filter(one -> one.getId().equals(task.getNodeId())).findFirst();
        if (node.isPresent() && node.get().getStatus().getState() != NodeStatus.State.READY) {
            return "its node " + NodeName.of(node.get()) + ", which is " + node.get().getStatus().getState();
        }
        return "its container or process to exit; its stop_grace_period is "
                + GoDuration.format(Times.of(UpdateTimes.gracePeriod(task.getSpec())));
    }
}
