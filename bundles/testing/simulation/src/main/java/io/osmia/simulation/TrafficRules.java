package io.osmia.simulation;

import io.osmia.dispatcher.internal.networks.NetworkFacts;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.volumerecords.DataUse;
import io.osmia.wire.swarmkit.Endpoint;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Invariants of the traffic of outdated tasks and of those on DOWN nodes, which hold after every commit (rules 3.13.6 and 5.18). */
final class TrafficRules {

    private TrafficRules() {}

    static void look(Commit commit, DataRules data) {
        View view = commit.after();
        for (Change<?> change : commit.changes()) {
            if (change.kind() == Change.Kind.UPDATE && change.object() instanceof Service service
                    && change.former() instanceof Service former
                    && !former.getEndpoint().equals(service.getEndpoint())) {
                view.find(Table.TASKS, By.service(service.getId())).stream()
                        .filter(task -> NetworkFacts.serves(view, task))
                        .forEach(task -> keepsItsTraffic(former, service, task));
            }
        }
        for (Node node : view.find(Table.NODES, By.ALL)) {
            if (node.getStatus().getState() == NodeStatus.State.DOWN) {
                view.find(Table.TASKS, By.node(node.getId())).stream().filter(TaskFacts::isRunning)
                        .forEach(task -> look(commit, data, node, task));
            }
        }
    }

    /** An update of the placement may leave a task in place, which then has the ports of the service. */
    private static void keepsItsTraffic(Service former, Service service, Task task) {
        Set<String> lost = reserved(task.getEndpoint());
        lost.retainAll(reserved(former.getEndpoint()));
        lost.removeAll(reserved(service.getEndpoint()));
        TaskSpec wanted = service.getSpec().getTask();
        boolean isLeftInPlace = !task.getSpec().equals(wanted)
                && task.getSpec().toBuilder().clearPlacement().build()
                        .equals(wanted.toBuilder().clearPlacement().build());
        service.getEndpoint().getPortsList().forEach(port -> lost.remove("port " + port.getPublishedPort())); // now in mode host
        Rules.require(lost.isEmpty() || isLeftInPlace, "a task that serves keeps its ports and virtual addresses",
                Rules.slot(task) + " lost " + lost);
    }

    private static Set<String> reserved(Endpoint endpoint) {
        Set<String> reserved = new TreeSet<>();
        endpoint.getVirtualIpsList().forEach(virtual -> reserved.add(virtual.getAddr()));
        endpoint.getPortsList().stream().filter(port -> port.getPublishMode() == PortConfig.PublishMode.INGRESS)
                .forEach(port -> reserved.add("port " + port.getPublishedPort()));
        return reserved;
    }

    private static void look(Commit commit, DataRules data, Node node, Task task) {
        View view = commit.after();
        String what = Rules.slot(task) + " " + Rules.id(task) + " on " + node.getId();
        List<Task> others = view.find(Table.TASKS, By.slot(task.getServiceId(), task.getSlot())).stream()
                .filter(other -> !other.getId().equals(task.getId())).toList();
        DataUse use = DataUse.of(view, task);
        if (NetworkFacts.serves(view, task)) {
            Rules.require(use.isPinned(view) && !data.isGivenUp(task),
                    "on a lost node, only a task that stays has traffic",
                    what);
            Rules.require(
                    others.stream().noneMatch(
                            other -> !other.getNodeId().equals(node.getId()) && NetworkFacts.serves(view, other)),
                    "a task on a lost node has no traffic beside its successor", what);
        } else if (use.isPinned(view) && use.hasHome() && isUndisturbed(commit, node, use)) {
            Rules.require(others.stream().anyMatch(Rejections::isOnNode),
                    "a task that nothing can replace keeps its traffic", what);
        }
    }

    /** Whether the task had traffic before the commit, and no user has asked for its end. */
    private static boolean isUndisturbed(Commit commit, Node node, DataUse use) {
        Task task = use.task();
        return commit.before().get(Table.TASKS, task.getId()) instanceof Task former
                && NetworkFacts.serves(commit.before(), former)
                && task.getDesiredState() != TaskState.REMOVE && !DataScheduling.isEvicted(commit.after(), task)
                && StagingRules.isLive(commit, task) && node.getSpec().getAvailability() != NodeSpec.Availability.DRAIN
                && task.getSpec().getContainer().getMountsList()
                        .equals(use.service().getTask().getContainer().getMountsList());
    }
}
