package io.osmia.containers.internal;

import io.grpc.Context;
import io.grpc.Status;
import io.osmia.control.Refusal;
import io.osmia.control.calls.AttachmentCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.Subnet;
import io.osmia.store.By;
import io.osmia.store.Subscription;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.ConnectContainerRequest;
import io.osmia.wire.osmia.ConnectContainerResponse;
import io.osmia.wire.osmia.DisconnectContainerRequest;
import io.osmia.wire.osmia.DisconnectContainerResponse;
import io.osmia.wire.swarmkit.AttachNetworkRequest;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** {@code osmia.v1.ContainerNetworks}: changes attachment tasks, and waits until their node has followed. */
public final class ContainerNetworkCalls {

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration CANCEL_CHECK = Duration.ofSeconds(1);

    private final StoreAccess store;
    private final AttachmentCalls attachments;

    public ContainerNetworkCalls(StoreAccess store) {
        this.store = store;
        this.attachments = new AttachmentCalls(store);
    }

    /** @param nodeId the node that asks */
    public ConnectContainerResponse connect(String nodeId, ConnectContainerRequest request) {
        AttachNetworkRequest.Builder attach = AttachNetworkRequest.newBuilder().setContainerId(request.getContainer());
        attach.getConfigBuilder().setTarget(request.getNetwork());
        if (!request.getAddress().isEmpty()) {
            attach.getConfigBuilder().addAddresses(request.getAddress());
        }
        String id = attachments.attach(nodeId, attach.build()).getAttachmentId();
        Task task = await(view -> isDecided(view.get(Table.TASKS, id))).get(Table.TASKS, id);
        if (task != null && task.getStatus().getState() == TaskState.RUNNING) {
            return ConnectContainerResponse.newBuilder()
                    .setAddress(Subnet.withoutBits(task.getNetworks(0).getAddresses(0))).build();
        }
        remove(List.of(id));
        String why = task == null ? "it has ended"
                : task.getStatus().getErr().isEmpty() ? "its attachment is " + task.getStatus().getState()
                        : task.getStatus().getErr();
        throw Refusal.precondition("container " + request.getContainer() + " was not connected: " + why).exception();
    }

    /** A task that stays NEW with an error has no address: its own is taken, or the network is full. */
    private static boolean isDecided(@Nullable Task task) {
        return task == null || task.getStatus().getStateValue() >= TaskState.RUNNING_VALUE
                || (task.getStatus().getState() == TaskState.NEW && !task.getStatus().getErr().isEmpty());
    }

    /** @param nodeId the node that asks */
    public DisconnectContainerResponse disconnect(String nodeId, DisconnectContainerRequest request) {
        View view = store.view();
        List<String> ids = AttachmentCalls.network(view, request.getNetwork()).stream()
                .flatMap(network -> view.find(Table.TASKS, By.network(network.getId())).stream())
                .filter(task -> task.getNodeId().equals(nodeId) && task.getSpec().hasAttachment()
                        && task.getSpec().getAttachment().getContainerId().equals(request.getContainer()))
                .map(Task::getId)
                .toList();
        remove(ids);
        Predicate<View> gone = now -> ids.stream().allMatch(id -> now.get(Table.TASKS, id) == null);
        if (!gone.test(await(gone))) {
            throw new Refusal(Status.Code.DEADLINE_EXCEEDED, "container " + request.getContainer()
                    + " is still in network " + request.getNetwork()
                    + "; its node is busy, and will disconnect it later")
                    .exception();
        }
        return DisconnectContainerResponse.newBuilder().setWasConnected(!ids.isEmpty()).build();
    }

    private void remove(List<String> ids) {
        if (!ids.isEmpty()) {
            store.write(tx -> ids.stream()
                    .map(id -> tx.get(Table.TASKS, id))
                    .filter(Objects::nonNull)
                    .map(task -> tx.update(Table.TASKS, task.toBuilder().setDesiredState(TaskState.REMOVE).build()))
                    .toList());
        }
    }

    /** The first state that meets the condition, or the latest one when the time is over or the caller has left. */
    private View await(Predicate<View> condition) {
        Instant end = store.clock().now().plus(PATIENCE);
        try (Subscription commits = store.store().subscribe("container networks", 1)) {
            commits.wakeFor(Set.of(Table.TASKS));
            View view = store.view();
            while (!condition.test(view) && store.clock().now().isBefore(end) && !Context.current().isCancelled()
                    && !(commits.poll(CANCEL_CHECK) instanceof Subscription.Closed)) {
                view = store.view();
            }
            return view;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return store.view();
        }
    }
}
