package io.osmia.docker.api;

import io.osmia.client.OsmiaClient;
import io.osmia.model.TaskFacts;
import io.osmia.model.TaskRole;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.Setting;
import io.osmia.settings.TaskReadiness;
import io.osmia.wire.Interruptions;
import io.osmia.wire.osmia.ListStagedUpdatesRequest;
import io.osmia.wire.osmia.PromotionsGrpc;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Hides the addresses of tasks that run but should get no traffic, since proxies find their backends in the list of
 * tasks (rule 5.9).
 *
 * @param updates by service id
 * @param lost ids of the tasks that get no traffic because their node is DOWN
 */
record TaskTraffic(Map<String, StagedUpdate> updates, Set<String> lost) {

    /** Proxies poll each service, so this makes no call for tasks without the labels or volumes that cause such cases. */
    static TaskTraffic of(OsmiaClient client, List<Task> tasks) {
        return new TaskTraffic(anyHas(tasks, ServiceSettings.ORDER) ? updates(client) : Map.of(),
                anyHas(tasks, ServiceSettings.ON_NODE_LOST)
                        || tasks.stream().filter(TaskTraffic::writesData).count() > 1
                                ? lost(tasks, downNodes(client))
                                : Set.of());
    }

    private static boolean anyHas(List<Task> tasks, Setting<?> setting) {
        return tasks.stream().anyMatch(task -> task.getServiceAnnotations().containsLabels(setting.key()));
    }

    private static Map<String, StagedUpdate> updates(OsmiaClient client) {
        return PromotionsGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .listStagedUpdates(ListStagedUpdatesRequest.getDefaultInstance()).getUpdatesList().stream()
                .collect(Collectors.toMap(StagedUpdate::getServiceId, update -> update, (first, _) -> first));
    }

    private static boolean writesData(Task task) {
        return task.getSlot() != 0 && runs(task) && NamedVolumes.anyWritten(task.getSpec(), true);
    }

    private static boolean runs(Task task) {
        return TaskFacts.isWanted(task) && TaskFacts.isRunning(task);
    }

    /** A proxy does not learn whether a machine answers, so it gets a task that stays with its data only as the last resort. */
    static Set<String> lost(List<Task> tasks, Set<String> downNodes) {
        Set<String> served = tasks.stream().filter(task -> runs(task) && !downNodes.contains(task.getNodeId()))
                .map(Task::getServiceId).collect(Collectors.toSet());
        return tasks.stream().filter(task -> downNodes.contains(task.getNodeId()))
                .filter(task -> !writesData(task) || served.contains(task.getServiceId()))
                .map(Task::getId).collect(Collectors.toSet());
    }

    private static Set<String> downNodes(OsmiaClient client) {
        return client.control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                .filter(node -> node.getStatus().getState() == NodeStatus.State.DOWN)
                .map(Node::getId)
                .collect(Collectors.toSet());
    }

    Task listed(Task task) {
        StagedUpdate update = updates.getOrDefault(task.getServiceId(), StagedUpdate.getDefaultInstance());
        return TaskRole.of(update, task).getsTraffic() && !lost.contains(task.getId())
                && !Interruptions.isWithdrawn(task.getStatus())
                && (!TaskFacts.isRunning(task) || TaskReadiness.passes(task))
                        ? task
                        : task.toBuilder().clearNetworks().build();
    }
}
