package io.osmia.allocator.internal;

import io.osmia.model.AddressWait;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Optional;

/** Passes the addresses of a slot from one task to the next (rule 5.16.2). */
final class AddressHandover {

    private AddressHandover() {}

    /** Whether the task will never get a node. No report of its end will come, so it must not hold its slot's addresses. */
    static boolean isCancelled(Task task) {
        return task.getNodeId().isEmpty() && !TaskFacts.isWanted(task) && KeptAddresses.appliesTo(task);
    }

    /** Whether another task of the slot owns the address, and is expected to end before this one starts. */
    static boolean shouldWait(View view, Task task, String address) {
        for (Task other : view.find(Table.TASKS, By.slot(task.getServiceId(), task.getSlot()))) {
            if (!Rejections.isOver(other) && !isCancelled(other)
                    && KeptAddresses.addresses(other).containsValue(address)) {
                return startsAfter(task, other);
            }
        }
        return false;
    }

    /** An address delays no start: a task that may start only waits for a node, or for its predecessor there (rule 6.14.9). */
    private static boolean startsAfter(Task task, Task owner) {
        if (task.getDesiredState() == TaskState.READY) {
            return true;
        }
        return !TaskFacts.isWanted(owner) && (task.getNodeId().isEmpty() || task.getNodeId().equals(owner.getNodeId()));
    }

    /** Whether the task waits for addresses, and has no reason for that any more. */
    static boolean isDue(View view, Task task) {
        return AddressWait.is(task) && TaskFacts.isWanted(task) && !Rejections.isOver(task)
                && task.getNetworksList().stream()
                        .filter(one -> AddressWait.networks(task).contains(one.getNetwork().getId()))
                        .noneMatch(awaited -> shouldWait(view, task, awaited.getAddresses(0)));
    }

    /** The task with its slot's addresses where those are free, and otherwise with new ones. */
    static Allocation<Task> complete(View view, Task task, AllocationIndex index) {
        Task.Builder given = AddressWait.set(task.toBuilder(), List.of());
        for (NetworkAttachment.Builder attachment : given.getNetworksBuilderList()) {
            String network = attachment.getNetwork().getId();
            if (AddressWait.networks(task).contains(network)) {
                Optional<String> address =
                        index.allocated(network) ? take(view, task, network, index) : Optional.empty();
                if (address.isEmpty()) {
                    index.restore(task);
                    return new Allocation.Waits<>("network " + network + " has no address left");
                }
                attachment.setAddresses(0, address.get());
            }
        }
        return new Allocation.Given<>(given.build());
    }

    /** Assigns the address of the task's slot if it has one that is free, and otherwise any. */
    static Optional<String> take(View view, Task task, String network, AllocationIndex index) {
        String owner = AllocationIndex.task(task.getId());
        return Optional.ofNullable(index.slots().of(task).get(network))
                .flatMap(kept -> index.address(owner, network, kept))
                .or(() -> index.leavesEnoughForNodes(task, network, view.count(Table.NODES))
                        ? index.address(owner, network, "")
                        : Optional.empty());
    }
}
