package io.osmia.control.calls;

import io.osmia.control.Refusal;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.ExecutorNeed;
import io.osmia.model.Subnet;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.swarmkit.AttachNetworkRequest;
import io.osmia.wire.swarmkit.AttachNetworkResponse;
import io.osmia.wire.swarmkit.DetachNetworkRequest;
import io.osmia.wire.swarmkit.DetachNetworkResponse;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.TaskState;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Calls by which nodes attach containers that are not tasks to networks (rules 1.9.5 and 1.9.6). Each attachment is
 * stored as a task without a service.
 */
public final class AttachmentCalls {

    private static final Pattern CONTAINER = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,250}");

    private final StoreAccess store;

    public AttachmentCalls(StoreAccess store) {
        this.store = store;
    }

    /** @param nodeId the node that asks */
    public AttachNetworkResponse attach(String nodeId, AttachNetworkRequest request) {
        NetworkAttachmentConfig config = request.getConfig();
        StoreAccess.need(!config.getTarget().isEmpty() && CONTAINER.matcher(request.getContainerId()).matches());
        for (String address : config.getAddressesList()) {
            if (Subnet.address(address).isEmpty()) {
                throw Refusal.invalid("'" + address + "' is not an IPv4 address").exception();
            }
        }
        String id = store.ids().next();
        Task attachment = store.write(tx -> {
            Network network = attachable(tx, config.getTarget());
            Refusal.raise(lack(tx, nodeId));
            TaskSpec.Builder spec = TaskSpec.newBuilder()
                    .addNetworks(config.toBuilder().setTarget(network.getId()));
            spec.getAttachmentBuilder().setContainerId(request.getContainerId());
            // A node repeats the call when it has lost the response.
            return present(tx, nodeId, spec.build()).orElseGet(() -> tx.create(Table.TASKS, task(id, nodeId, spec)));
        });
        return AttachNetworkResponse.newBuilder().setAttachmentId(attachment.getId()).build();
    }

    private Task task(String id, String nodeId, TaskSpec.Builder spec) {
        Task.Builder task = Task.newBuilder()
                .setId(id)
                .setNodeId(nodeId)
                .setSpec(spec)
                .setDesiredState(TaskState.RUNNING);
        task.getStatusBuilder().setState(TaskState.NEW).setMessage("created").setTimestamp(store.now());
        return task.build();
    }

    /** @param target its name or id */
    public static Optional<Network> network(View view, String target) {
        return Optional.ofNullable(view.get(Table.NETWORKS, target))
                .or(() -> view.find(Table.NETWORKS, By.name(target)).stream().findFirst());
    }

    public static Network attachable(View view, String target) {
        Network network = network(view, target).orElseThrow(() -> Refusal.notFound("network", target).exception());
        if (!network.getSpec().getAttachable()) {
            throw Refusal.denied("network " + target + " not manually attachable")
                    .because(RefusalCode.NOT_ATTACHABLE, target).exception();
        }
        return network;
    }

    /** Why the node cannot connect containers. */
    public static Optional<Refusal> lack(View view, String nodeId) {
        Node node = view.get(Table.NODES, nodeId);
        if (node == null) {
            return Optional.of(
                    Refusal.denied(
                            "only a node can connect containers, and " + nodeId + " is not a node of this cluster"));
        }
        boolean able = new ExecutorNeed(true, ExecutorNeed.ATTACHMENT)
                .choose(ExecutorClaims.of(node.getDescription().getEngine()))
                .filter(ExecutorClaims::networks)
                .isPresent();
        return able ? Optional.empty()
                : Optional.of(Refusal.precondition("node " + nodeId
                        + " cannot connect containers: that needs Osmia with networks, and Docker or Podman"));
    }

    private static Optional<Task> present(Tx tx, String nodeId, TaskSpec spec) {
        return tx.find(Table.TASKS, By.node(nodeId)).stream()
                .filter(task -> task.getSpec().equals(spec)
                        && task.getDesiredState() == TaskState.RUNNING
                        && task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE)
                .findFirst();
    }

    /**
     * Marks the task for removal. Its address stays reserved until the node has disconnected the container.
     *
     * @param nodeId the node that asks
     */
    public DetachNetworkResponse detach(String nodeId, DetachNetworkRequest request) {
        store.write(tx -> {
            Task task = tx.get(Table.TASKS, request.getAttachmentId());
            if (task == null || !task.getSpec().hasAttachment()) {
                throw Refusal.notFound("attachment", request.getAttachmentId()).exception();
            }
            if (!task.getNodeId().equals(nodeId)) {
                throw Refusal.denied("attachment " + task.getId() + " doesn't belong to this node").exception();
            }
            return tx.update(Table.TASKS, task.toBuilder().setDesiredState(TaskState.REMOVE).build());
        });
        return DetachNetworkResponse.getDefaultInstance();
    }
}
