package io.osmia.localvolumes.internal;

import io.osmia.availability.StopGate;
import io.osmia.control.Refusal;
import io.osmia.model.Rejections;
import io.osmia.model.StopCause;
import io.osmia.model.TaskFacts;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.volumerecords.DataUse;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;

/** Restarts, stops and starts one slot, within one transaction (rule 4.9.14). */
public record SlotControl(Tx tx, VolumeSlot slot) {

    public void restart(boolean allowUnavailable) {
        List<Task> tasks = placedTasks();
        slot.refuseIf(tx, slot.stored(tx).getStopped(),
                "is stopped; 'osmia service start " + slot.name(tx) + "' starts it");
        slot.refuseIf(tx, tasks.isEmpty() || tasks.stream().anyMatch(new SlotEdits(tx, slot)::isLost),
                "has no task on a working node; see 'osmia task why " + slot.name(tx) + "'");
        evict(tasks, allowUnavailable);
    }

    public void stop(boolean allowUnavailable) {
        List<Task> tasks = placedTasks();
        slot.refuseIf(tx, !canStayStopped(tx, slot),
                "is not pinned to a node by a local volume, so it cannot be stopped on its own; scale the service instead");
        slot.refuseIf(tx, slot.tasks(tx, TaskFacts::isAlive).stream().anyMatch(task -> !DataScheduling.binds(tx, task)),
                "is still being updated to use its volumes; try again when its update has ended");
        evict(tasks, allowUnavailable);
        slot.change(tx, stored -> stored.setStopped(true));
    }

    public void start() {
        if (slot.stored(tx).getStopped()) {
            slot.change(tx, stored -> stored.clearStopped().clearAwaitsDump());
        } else {
            requireSlot();
        }
    }

    /** Whether a stop can hold the slot. It needs local data, since the scheduler reads the records of no other slots. */
    static boolean canStayStopped(View view, VolumeSlot slot) {
        return view.get(Table.SERVICES, slot.serviceId()) instanceof Service service
                && DataUse.of(view, service, slot.number()).hasHome();
    }

    private void requireSlot() {
        slot.refuseIf(tx, !slot.spec(tx).hasReplicated(), "is not a replica of a replicated service");
        if (slot.tasks(tx, task -> task.getDesiredState() != TaskState.REMOVE).isEmpty()) {
            throw Refusal.notFound("slot", slot.name(tx)).exception();
        }
    }

    private List<Task> placedTasks() {
        requireSlot();
        new SlotEdits(tx, slot).requireIdle("", List.of(), "");
        return slot.tasks(tx, task -> TaskFacts.isAlive(task) && Rejections.isOnNode(task));
    }

    /** Has the tasks replaced, if the gate allows it. Unlike a release, it gives up no task on a lost node, which may still write. */
    private void evict(List<Task> tasks, boolean allowUnavailable) {
        StopGate.pass(tx, StopCause.SLOT_COMMAND, tasks, allowUnavailable,
                permit -> permit.evict(slot.serviceId(), slot.number(), tasks, _ -> false))
                .ifPresent(OperationStops::refuse);
    }
}
