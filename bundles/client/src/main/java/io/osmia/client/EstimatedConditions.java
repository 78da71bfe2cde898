package io.osmia.client;

import io.grpc.Status;
import io.osmia.model.TaskRole;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.StagingLabels;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.osmia.ListStagedUpdatesRequest;
import io.osmia.wire.osmia.PromotionsGrpc;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Computes conditions for a SwarmKit manager, which does not report them. A client cannot read the records of
 * local data, so it misses evictions, and takes each running task that writes such data on a DOWN node as kept.
 */
final class EstimatedConditions {
    private EstimatedConditions() {}

    static List<TaskWithCondition> of(OsmiaClient client, List<Task> tasks) {
        if (tasks.isEmpty()) {
            return List.of();
        }
        Map<String, NodeStatus.State> nodes = client.nodes().list().stream()
                .collect(Collectors.toMap(Node::getId, node -> node.getStatus().getState()));
        Map<String, StagedUpdate> updates = stagedUpdates(client, tasks);
        List<TaskWithCondition> estimated = new ArrayList<>();
        for (Task task : tasks) {
            StagedUpdate update = updates.getOrDefault(task.getServiceId(), StagedUpdate.getDefaultInstance());
            boolean isKept = task.getSlot() != 0 && ConditionRules.reported(task).isWorking()
                    && NamedVolumes.anyWritten(task.getSpec(), true);
            Facts facts = new Facts(nodes.getOrDefault(task.getNodeId(), NodeStatus.State.DOWN),
                    TaskRole.of(update, task), isKept);
            estimated.add(new TaskWithCondition(task, ConditionRules.of(task, facts)));
        }
        return List.copyOf(estimated);
    }

    /** By service id. Only the leader answers, so it is asked only if a task can belong to a blue-green update. */
    private static Map<String, StagedUpdate> stagedUpdates(OsmiaClient client, List<Task> tasks) {
        if (tasks.stream()
                .noneMatch(task -> StagingLabels.isBlueGreen(task.getServiceAnnotations()))) {
            return Map.of();
        }
        PromotionsGrpc.PromotionsBlockingStub leader =
                PromotionsGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT);
        List<StagedUpdate> updates = ExpectedStatus.emptyOn(
                () -> leader.listStagedUpdates(ListStagedUpdatesRequest.getDefaultInstance()).getUpdatesList(),
                Status.Code.UNIMPLEMENTED).orElse(List.of());
        return updates.stream()
                .collect(Collectors.toMap(StagedUpdate::getServiceId, update -> update, (first, _) -> first));
    }

    private record Facts(NodeStatus.State nodeState, TaskRole role, boolean isKept)
            implements ConditionRules.Surroundings {}
}
