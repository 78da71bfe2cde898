package io.osmia.orchestrator.internal.task;

import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;

/**
 * Identifies a replica: the slot of a replicated service, or the node of a global one.
 *
 * @param service service id
 * @param slot from 1, for replicated jobs from 0; 0 for global services
 * @param node node id; empty for replicated services, whose tasks move
 */
public record SlotKey(String service, long slot, String node) implements Comparable<SlotKey> {

    /** The key of a task of any service mode. The slots of replicated jobs begin with 0 (rule 3.3.2). */
    public static SlotKey of(Service service, Task task) {
        return service.getSpec().hasReplicatedJob() ? replica(task.getServiceId(), task.getSlot()) : of(task);
    }

    /** The key of a task that does not belong to a replicated job. */
    public static SlotKey of(Task task) {
        return task.getSlot() != 0 ? replica(task.getServiceId(), task.getSlot())
                : on(task.getServiceId(), task.getNodeId());
    }

    public static SlotKey replica(String service, long slot) {
        return new SlotKey(service, slot, "");
    }

    public static SlotKey on(String service, String node) {
        return new SlotKey(service, 0, node);
    }

    /** Orders by service, slot and node. */
    @Override
    public int compareTo(SlotKey other) {
        // most comparisons are within one service, and equals is faster than compareTo
        if (!service.equals(other.service)) {
            return service.compareTo(other.service);
        }
        return slot != other.slot ? Long.compare(slot, other.slot) : node.compareTo(other.node);
    }
}
