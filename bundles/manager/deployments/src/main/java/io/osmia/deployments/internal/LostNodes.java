package io.osmia.deployments.internal;

import io.osmia.model.TaskFacts;
import io.osmia.orchestrator.TaskStates;
import io.osmia.orchestrator.queries.ServiceView;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.convergence.ConvergenceRules;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataUse;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Optional;

/** Tells whether a service only lacks tasks because of a node that is away. That is no fault of its new version. */
record LostNodes(ServiceView service) {
    /** The host name of such a node; empty if there is none, or if a task is also missing for another reason. */
    Optional<String> awaited() {
        List<Task> tasks = view().find(Table.TASKS, By.service(service.service().getId()));
        Optional<Node> awaited = Optional.empty();
        for (Task task : tasks.stream().filter(TaskFacts::isAlive).toList()) {
            Optional<Node> needed = neededBy(task);
            boolean isPrepared = task.getStatus().getState() == TaskState.READY;
            if (needed.isPresent()) {
                awaited = needed;
            } else if (!ConditionRules.reported(task).isUp() && !isPrepared) {
                return Optional.empty();
            }
        }
        return awaited.map(node -> node.getDescription().getHostname());
    }

    private Optional<Node> neededBy(Task task) {
        if (!task.getNodeId().isEmpty()) {
            // Under a new leader each node is UNKNOWN at first, which does not explain a probe that had failed before.
            boolean wasUnready = ConditionRules.reported(task) == TaskCondition.UNREADY;
            return away(task.getNodeId())
                    .filter(node -> !wasUnready || node.getStatus().getState() != NodeStatus.State.UNKNOWN)
                    .or(() -> task.getDesiredState() == TaskState.READY ? lastNodeOfSlot(task) : Optional.empty());
        }
        return nodeOfData(task).or(() -> lastNodeOfSlot(task)).filter(node -> suits(node, task))
                .or(() -> onlySuitable(task));
    }

    private Optional<Node> nodeOfData(Task task) {
        DataUse use = DataUse.of(view(), task);
        return use.isPinned(view())
                ? use.homes(view()).stream().flatMap(home -> away(home.nodeId()).stream()).findFirst()
                : Optional.empty();
    }

    /** Empty once the slot has had a task elsewhere. */
    private Optional<Node> lastNodeOfSlot(Task task) {
        if (ConvergenceRules.needsNodes(service.service())) {
            return Optional.empty();
        }
        return view().find(Table.TASKS, By.slot(task.getServiceId(), task.getSlot())).stream()
                .filter(other -> !other.getNodeId().isEmpty() && !other.getId().equals(task.getId()))
                .max(TaskStates.BY_CREATION).flatMap(last -> away(last.getNodeId()));
    }

    private Optional<Node> onlySuitable(Task task) {
        List<Node> suitable = view().find(Table.NODES, By.ALL).stream().filter(node -> suits(node, task)).toList();
        return suitable.stream().allMatch(LostNodes::isAway) ? suitable.stream().findFirst() : Optional.empty();
    }

    /** Whether the node could take the task if it were empty. */
    private boolean suits(Node node, Task task) {
        Resources has = node.getDescription().getResources();
        Resources needs = task.getSpec().getResources().getReservations();
        return needs.getMemoryBytes() <= has.getMemoryBytes() && needs.getNanoCpus() <= has.getNanoCpus()
                && service.placement().matches(task.getSpec().getPlacement(), node);
    }

    private Optional<Node> away(String nodeId) {
        return Optional.ofNullable(view().get(Table.NODES, nodeId)).filter(LostNodes::isAway);
    }

    private static boolean isAway(Node node) {
        return node.getStatus().getState() != NodeStatus.State.READY;
    }

    private View view() {
        return service.view();
    }
}
