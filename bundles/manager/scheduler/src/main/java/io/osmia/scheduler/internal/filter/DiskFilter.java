package io.osmia.scheduler.internal.filter;

import io.osmia.model.NodeCondition;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.stream.Stream;

/** A node whose disk is nearly full, stalled or not writable gets no new tasks, apart from restarts. */
public record DiskFilter() implements Filter {

    public static final String NAME = "disk";

    /** The nodes on which the task would be a restart: its slot has had a task with the same image there. */
    public static Stream<String> restartNodes(View view, Task task) {
        if (task.getServiceId().isEmpty()) {
            return Stream.empty();
        }
        By nearby =
                task.getNodeId().isEmpty() ? By.slot(task.getServiceId(), task.getSlot()) : By.node(task.getNodeId());
        return view.find(Table.TASKS, nearby).stream()
                .filter(other -> other.getServiceId().equals(task.getServiceId()) && other.getSlot() == task.getSlot())
                .filter(other -> other.getStatus().getStateValue() >= TaskState.RUNNING_VALUE)
                .filter(other -> other.getSpec().getContainer().getImage()
                        .equals(task.getSpec().getContainer().getImage()))
                .map(Task::getNodeId).distinct();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean passes(NodeState node) {
        return !node.diskUnusable();
    }

    @Override
    public String explain(List<NodeState> failing) {
        if (failing.stream().allMatch(state -> NodeCondition.DISK_UNWRITABLE.holds(state.node())
                && !NodeCondition.DISK_FULL.holds(state.node()))) {
            return Filter.on("disk not writable", failing);
        }
        boolean stalled = failing.stream().anyMatch(state -> NodeCondition.DISK_STALLED.holds(state.node()));
        return Filter.on(stalled ? "disk stalled or nearly full" : "disk nearly full", failing);
    }

    @Override
    public Scope scope() {
        return Scope.KIND;
    }
}
