package io.osmia.volumerecords;

import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.Collections;
import java.util.List;

/** The running tasks that outlast a DOWN node with their traffic, since a replacement could only wait for that node (rule 3.13.6). */
public final class PinnedTasks {

    private PinnedTasks() {}

    /** The part of {@link #isKept} that only a change of the task or of its node's state can alter. */
    public static boolean isCandidate(View view, Task task) {
        return NamedVolumes.anyMounted(task.getSpec()) && TaskFacts.isWanted(task) && TaskFacts.isRunning(task)
                && view.get(Table.NODES, task.getNodeId()) instanceof Node node
                && node.getStatus().getState() == NodeStatus.State.DOWN;
    }

    public static boolean isKept(View view, Task task) {
        return isCandidate(view, task) && !isDrained(view, task) && !DataScheduling.isEvicted(view, task)
                && isPinned(view, task) && !hasSuccessor(view, task);
    }

    /** The task as plans and waiting commands count it: no node vouches for a kept one, so it waits. Never stored. */
    public static Task asCounted(View view, Task task) {
        if (!isKept(view, task)) {
            return task;
        }
        Task.Builder waiting = task.toBuilder();
        waiting.getStatusBuilder().setState(TaskState.PENDING)
                .setErr("the task waits for its " + NamedVolumes.text(DataUse.of(view, task).names()) + " on "
                        + DataNodes.name(view, task.getNodeId()) + ": the node is DOWN");
        return waiting.build();
    }

    /** What to do if the machine of a kept task is lost. A backup would give a member of a replicated database an outdated vote. */
    public static String advice(View view, Task task) {
        DataUse use = DataUse.of(view, task);
        return use.isMember()
                ? "'osmia volume release " + use.slotName() + "' starts that replica elsewhere with empty volumes."
                        + " Use a backup only if it cannot get its data from the others."
                : "use 'osmia volume restore' or 'osmia volume release'.";
    }

    private static boolean isDrained(View view, Task task) {
        return view.get(Table.NODES, task.getNodeId()) instanceof Node node
                && node.getSpec().getAvailability() == NodeSpec.Availability.DRAIN;
    }

    /** Whether the slot's next task would wait for this node. An update may have given it other volumes, which do not pin it. */
    private static boolean isPinned(View view, Task task) {
        DataUse use = DataUse.of(view, task);
        return use.isPinned(view) && use.hasHome()
                && view.get(Table.SERVICES, task.getServiceId()) instanceof Service service
                && !Collections.disjoint(use.written(), DataUse.of(view, service, task.getSlot()).written())
                && waitsForNode(view, use);
    }

    /** Whether the slot has a home or a conflicting copy on the task's node, or no home yet (rule 4.9.4). */
    private static boolean waitsForNode(View view, DataUse use) {
        List<String> homes = Copy.distinctNodes(use.homes(view));
        String nodeId = use.task().getNodeId();
        return homes.isEmpty() || homes.contains(nodeId) || Copy.distinctNodes(use.conflicts(view)).contains(nodeId);
    }

    private static boolean hasSuccessor(View view, Task task) {
        return view.find(Table.TASKS, By.slot(task.getServiceId(), task.getSlot())).stream()
                .anyMatch(other -> TaskFacts.isWanted(other) && Rejections.isOnNode(other)
                        && !other.getNodeId().equals(task.getNodeId()));
    }
}
