package io.osmia.addon.reboots;

import io.osmia.client.OsmiaClient;
import io.osmia.client.TaskWithCondition;
import io.osmia.client.reboots.Reboots;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ListDrainVetoesRequest;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.StopsGrpc;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** What one pass reads of the cluster. Each method that returns a text gives a reason to wait. */
final class ClusterState {

    private static final int FAULT_TOLERANT = 3;

    private final OsmiaClient client;
    private final List<Node> nodes;

    ClusterState(OsmiaClient client) {
        this.client = client;
        this.nodes = client.nodes().list().stream().sorted(Reboots.LEADER_LAST).toList();
    }

    /** The leader is last. */
    List<Node> nodes() {
        return nodes;
    }

    long managers() {
        return nodes.stream().filter(Node::hasManagerStatus).count();
    }

    Optional<String> absence() {
        return Reboots.absence(nodes);
    }

    Optional<String> needsPerson(Node node) {
        if (!node.hasManagerStatus()) {
            return Optional.empty();
        }
        if (managers() < FAULT_TOLERANT) {
            return Optional.of("the cluster would lose its quorum without this node");
        }
        return client.clusters().list().stream()
                .filter(cluster -> cluster.getSpec().getEncryptionConfig().getAutoLockManagers())
                .findFirst().map(_ -> "it needs the unlock key to start");
    }

    Optional<String> deployment() {
        return client.deployments().latest().stream().filter(one -> !one.hasEnded()).findFirst()
                .map(one -> (one.getStack().isEmpty() ? "a service" : "stack " + one.getStack()) + " is being deployed")
                .or(() -> client.services().list().stream().filter(ClusterState::isUpdating).findFirst()
                        .map(service -> name(service) + " is being updated"));
    }

    private static boolean isUpdating(Service service) {
        UpdateStatus.UpdateState state = service.getUpdateStatus().getState();
        return state == UpdateStatus.UpdateState.UPDATING || state == UpdateStatus.UpdateState.ROLLBACK_STARTED;
    }

    /** The tasks that a backup has stopped need a moment, and the backup of the next slot may follow. */
    Optional<String> volumeOperation(Instant now) {
        return operation(
                slot -> isBusy(slot) || Duration.between(Times.of(slot.getBackupTried()), now).toMinutes() == 0);
    }

    /** An operation that waits for the drained node to return does not count. */
    Optional<String> volumeOperationOn(Node node) {
        return operation(slot -> isBusy(slot) && slot.getNodeId().equals(node.getId()) && slot.getWaiting().isEmpty());
    }

    private static boolean isBusy(SlotVolumes slot) {
        return slot.getOperation().getStep() != VolumeOperation.Step.ENDED;
    }

    private Optional<String> operation(Predicate<SlotVolumes> counts) {
        return LocalVolumesGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .listSlotVolumes(ListSlotVolumesRequest.getDefaultInstance()).getSlotsList().stream()
                .filter(counts).findFirst()
                .map(slot -> "a " + slot.getOperation().getKind().name().toLowerCase(Locale.ROOT) + " of "
                        + String.join(", ", slot.getVolumesList()) + " is in progress");
    }

    Optional<String> job(Node node) {
        return tasksOn(node).stream().filter(Task::hasJobIteration).findFirst()
                .map(task -> "the job " + task.getServiceAnnotations().getName() + " runs");
    }

    /** The gate would hold the drain only after it has stopped the node's other tasks, so the round asks it first. */
    Optional<String> stopVeto(Node node) {
        return StopsGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .listDrainVetoes(ListDrainVetoesRequest.newBuilder().setNodeId(node.getId()).build())
                .getVetoesMap().values().stream().sorted().findFirst();
    }

    /** The tasks of services that the node has, and that have not ended. */
    List<Task> tasksOn(Node node) {
        return client.tasksWithConditions(ListTasksRequest.Filters.newBuilder().addNodeIds(node.getId()).build())
                .stream()
                .filter(one -> one.condition() != TaskCondition.ENDED).map(TaskWithCondition::task)
                .filter(task -> !task.getServiceId().isEmpty()
                        && task.getStatus().getStateValue() >= TaskState.ASSIGNED_VALUE)
                .toList();
    }

    List<String> serviceIdsOn(Node node) {
        return tasksOn(node).stream().map(Task::getServiceId).toList();
    }

    List<Service> services(Collection<String> ids) {
        return client.services().list().stream().filter(service -> ids.contains(service.getId())).toList();
    }

    int unready(Service service) {
        List<TaskWithCondition> wanted = client.tasksWithConditions(
                ListTasksRequest.Filters.newBuilder().addServiceIds(service.getId()).addDesiredStates(TaskState.READY)
                        .addDesiredStates(TaskState.RUNNING).build());
        long ready = wanted.stream()
                .filter(one -> one.condition().availability() == TaskCondition.Availability.AVAILABLE).count();
        long replicas =
                service.getSpec().hasReplicated() ? service.getSpec().getReplicated().getReplicas() : wanted.size();
        return Math.clamp(replicas - ready, 0, Integer.MAX_VALUE);
    }

    static String name(Service service) {
        return service.getSpec().getAnnotations().getName();
    }
}
