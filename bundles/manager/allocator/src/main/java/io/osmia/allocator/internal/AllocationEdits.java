package io.osmia.allocator.internal;

import io.osmia.model.AddressWait;
import io.osmia.model.ContainerTasks;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.loop.Edit;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;

/**
 * The edits that store allocations. Each changes the current version of its object, and is skipped if the allocation no
 * longer fits it.
 */
final class AllocationEdits {

    static final String PENDING_MESSAGE = "pending task scheduling";

    private AllocationEdits() {}

    /** A container can be connected to further networks while it exists. */
    static boolean awaitsAddresses(Task task) {
        return task.getStatus().getState() == TaskState.NEW || ContainerTasks.lacksAddress(task);
    }

    record GiveNetwork(Network given) implements Edit {
        @Override
        public void apply(Tx tx) {
            Network stored = tx.get(Table.NETWORKS, given.getId());
            if (stored != null && NetworkAllocation.subnet(stored).isEmpty()) {
                tx.update(
                        Table.NETWORKS,
                        stored.toBuilder()
                                .setIpam(given.getIpam())
                                .setDriverState(given.getDriverState())
                                .build());
            }
        }

        @Override
        public String describe() {
            return "subnet of network " + given.getId();
        }
    }

    record GiveService(Service given) implements Edit {
        @Override
        public void apply(Tx tx) {
            Service stored = tx.get(Table.SERVICES, given.getId());
            if (stored != null
                    && stored.getSpec().getEndpoint().equals(given.getSpec().getEndpoint())
                    && NetworkUse.named(stored.getSpec()).equals(NetworkUse.named(given.getSpec()))) {
                Service.Builder changed = stored.toBuilder().clearEndpoint();
                if (given.hasEndpoint()) {
                    changed.setEndpoint(given.getEndpoint());
                }
                tx.update(Table.SERVICES, changed.build());
            }
        }

        @Override
        public String describe() {
            return "endpoint of service " + given.getId();
        }
    }

    /** Stores the addresses of a task and makes it PENDING, for the scheduler. */
    record GiveTask(Task given) implements Edit {
        @Override
        public void apply(Tx tx) {
            Task stored = tx.get(Table.TASKS, given.getId());
            if (stored != null && stored.getStatus().getState() == TaskState.NEW) {
                Task.Builder pending = stored.toBuilder().clearNetworks().addAllNetworks(given.getNetworksList());
                AddressWait.set(pending, AddressWait.networks(given));
                if (given.hasEndpoint()) {
                    pending.setEndpoint(given.getEndpoint()).setServiceAnnotations(given.getServiceAnnotations());
                }
                pending.getStatusBuilder()
                        .setState(TaskState.PENDING)
                        .setMessage(PENDING_MESSAGE)
                        .clearErr()
                        .setTimestamp(tx.now());
                tx.update(Table.TASKS, pending.build());
            } else if (stored != null && AddressWait.is(stored)) {
                tx.update(Table.TASKS, AddressWait.set(stored.toBuilder(), AddressWait.networks(given)).clearNetworks()
                        .addAllNetworks(given.getNetworksList()).build());
            } else if (stored != null && ContainerTasks.lacksAddress(stored)
                    && stored.getSpec().getNetworksList().equals(given.getSpec().getNetworksList())) {
                tx.update(Table.TASKS,
                        stored.toBuilder().clearNetworks().addAllNetworks(given.getNetworksList()).build());
            }
        }

        @Override
        public String describe() {
            return "allocation of task " + given.getId();
        }
    }

    record GiveNode(Node given) implements Edit {
        @Override
        public void apply(Tx tx) {
            Node stored = tx.get(Table.NODES, given.getId());
            if (stored != null) {
                tx.update(
                        Table.NODES,
                        stored.toBuilder()
                                .clearAttachments()
                                .addAllAttachments(given.getAttachmentsList())
                                .build());
            }
        }

        @Override
        public String describe() {
            return "addresses of node " + given.getId();
        }
    }

    /** Stores the reason why a task waits for addresses as the error of its status. */
    record Explain(String taskId, String why) implements Edit {
        @Override
        public void apply(Tx tx) {
            Task stored = tx.get(Table.TASKS, taskId);
            if (stored != null
                    && (awaitsAddresses(stored) || AddressWait.is(stored))
                    && !stored.getStatus().getErr().equals(why)) {
                Task.Builder explained = stored.toBuilder();
                explained.getStatusBuilder().setErr(why);
                tx.update(Table.TASKS, explained.build());
            }
        }

        @Override
        public String describe() {
            return "why task " + taskId + " waits";
        }
    }
}
