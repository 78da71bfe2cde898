package io.osmia.localdata.internal;

import io.osmia.model.Rejections;
import io.osmia.model.Succession;
import io.osmia.model.TaskFacts;
import io.osmia.model.TaskRole;
import io.osmia.roles.Ids;
import io.osmia.store.HeldVolumes;
import io.osmia.store.RecordKind;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.List;

/**
 * The changes of a slot's record, each within one transaction (rule 4.9.5). An operation goes from COPYING over STOPPED and
 * STARTING to ENDED. Only {@link #arrive} changes the home, so ending an operation before that leaves the slot on its data.
 */
public record SlotEdits(Tx tx, VolumeSlot slot) {

    public SlotVolumes begin(VolumeOperation.Builder operation) {
        return put(idle().toBuilder().setOperation(operation.setStep(Step.COPYING).setBegan(tx.now())));
    }

    private SlotVolumes idle() {
        SlotVolumes record = slot.require(tx);
        slot.refuseIf(tx, record.getOperation().getStep() != Step.ENDED,
                "is being moved, saved or restored; wait, or cancel that with 'osmia volume return'");
        return record;
    }

    /** The present record, unless the operation has ended or its data are no longer those of the slot. */
    static SlotVolumes during(View view, SlotVolumes begun) {
        VolumeSlot slot = VolumeSlot.of(begun);
        SlotVolumes record = slot.read(view);
        slot.refuseIf(view, !isUnderWay(record, begun), "no longer has this operation");
        slot.refuseIf(view, !record.getNodeId().equals(begun.getNodeId())
                || !record.getVolumesList().equals(begun.getVolumesList()),
                "has got another node or other volumes meanwhile");
        return record;
    }

    private static boolean isUnderWay(SlotVolumes record, SlotVolumes begun) {
        return record.getOperation().getId().equals(begun.getOperation().getId())
                && record.getOperation().getStep() != Step.ENDED;
    }

    public SlotVolumes stop(SlotVolumes begun, Ids ids) {
        SlotVolumes.Builder record = during(tx, begun).toBuilder();
        slot.refuseIf(tx, record.getOperation().getKind() != Kind.RESTORE && !slot.tasks(tx, this::isLost).isEmpty(),
                "has a task on a node that is down");
        replaceTask(ids);
        record.getOperationBuilder().setStep(Step.STOPPED);
        return put(record);
    }

    /** Lets the task start again, while the operation goes on. */
    SlotVolumes resume(SlotVolumes begun) {
        return put(during(tx, begun).toBuilder().setOperation(begun.getOperation()));
    }

    /** The target has all files, and becomes the home. */
    public SlotVolumes arrive(SlotVolumes begun) {
        SlotVolumes.Builder record = during(tx, begun).toBuilder();
        String source = record.getNodeId();
        String target = record.getOperation().getNodeId();
        if (record.getOperation().getKind() == Kind.MOVE) {
            slot.requireSoleUser(tx, source, begun.getVolumesList());
            transfer(begun.getVolumesList(), source, target);
            record.setSourceNodeId(source);
        } else {
            HeldVolumes.mark(tx, target, begun.getVolumesList(), false);
            record.clearSourceNodeId().clearLeftOnNodeId();
        }
        String successor = slot.sample(tx).getId();
        record.getOperationBuilder().setTaskId(successor).setStep(successor.isEmpty() ? Step.ENDED : Step.STARTING);
        return put(record.setNodeId(target).clearReleased());
    }

    /** Stopped slots that have no other volumes follow. */
    private void transfer(List<String> names, String from, String to) {
        SlotHomes.onNode(tx, from).stream()
                .filter(other -> other.getNodeId().equals(from) && names.containsAll(other.getVolumesList()))
                .forEach(other -> put(other.toBuilder().setNodeId(to)));
        HeldVolumes.mark(tx, from, names, true);
        HeldVolumes.mark(tx, to, names, false);
    }

    /**
     * Ends the operation, if it is still under way. A move is undone if its successor cannot have written to the copy.
     *
     * @param error empty after a success
     */
    public SlotVolumes end(SlotVolumes begun, String error) {
        SlotVolumes present = slot.read(tx);
        if (!isUnderWay(present, begun)) {
            return present;
        }
        VolumeOperation operation = present.getOperation();
        SlotVolumes.Builder record =
                present.toBuilder().setOperation(operation.toBuilder().setStep(Step.ENDED).setError(error));
        if (operation.getKind() == Kind.BACKUP) {
            record.setBackupTried(tx.now()).setBackupError(error);
            return put(error.isEmpty() ? record.setBackedUp(operation.getBegan()) : record);
        }
        if (!present.getSourceNodeId().isEmpty() && tx.get(Table.TASKS, operation.getTaskId()) instanceof Task task
                && (task.getNodeId().isEmpty()
                        || (task.getStatus().getState() == TaskState.REJECTED && !Rejections.byManager(task)))) {
            transfer(present.getVolumesList(), present.getNodeId(), present.getSourceNodeId());
            record.setNodeId(present.getSourceNodeId()).clearSourceNodeId();
        }
        return put(record);
    }

    public SlotVolumes release(Ids ids) {
        SlotVolumes record = idle();
        boolean waits = !slot.tasks(tx, task -> TaskFacts.isAlive(task) && (task.getNodeId().isEmpty() || isLost(task)))
                .isEmpty();
        if (!waits && slot.tasks(tx, TaskFacts::isRunning).size() > 0) {
            slot.refuseIf(tx, record.getLeftOnNodeId().isEmpty(), "runs with its data, so there is nothing to release");
            return put(record.toBuilder().clearLeftOnNodeId().setBeganAnew(true));
        }
        replaceTask(ids);
        return put(record.toBuilder().clearNodeId().clearLeftOnNodeId().setReleased(true).setBeganAnew(true));
    }

    /** Restarts the slot where it has left its data, or else on the source of its last move. Both nodes keep their files. */
    SlotVolumes goBack(String nodeId, Ids ids) {
        SlotVolumes record = idle();
        replaceTask(ids);
        HeldVolumes.mark(tx, nodeId, record.getVolumesList(), false);
        return put(record.toBuilder().setNodeId(nodeId).clearLeftOnNodeId().clearSourceNodeId().clearReleased());
    }

    /** Stops the task that has a node. It gets a successor, unless one waits already. Tasks on lost nodes are given up. */
    private void replaceTask(Ids ids) {
        List<Task> placed = slot.tasks(tx, task -> TaskFacts.isAlive(task) && Rejections.isOnNode(task));
        // The new task of an update may never find a node or its image, so it cannot stand in for the stopped one.
        boolean updating = placed.stream()
                .anyMatch(old -> !slot.tasks(tx, task -> Succession.awaitedId(task).equals(old.getId())).isEmpty());
        slot.refuseIf(tx, placed.size() > 1 || updating, "has two tasks; try again when its update has ended");
        StagedUpdate staged = RecordKind.STAGED_UPDATE.get(tx, slot.serviceId());
        for (Task old : placed) {
            tx.update(Table.TASKS, old.toBuilder().setDesiredState(TaskState.SHUTDOWN).build());
            if (slot.tasks(tx, task -> TaskFacts.isAlive(task) && TaskRole.of(staged, task) == TaskRole.of(staged, old))
                    .isEmpty()) {
                tx.create(Table.TASKS, successor(old, ids.next()));
            }
        }
        for (Task lost : slot.tasks(tx, this::isLost)) {
            tx.update(Table.TASKS, lost.toBuilder().setStatus(TaskStatus.newBuilder().setState(TaskState.ORPHANED)
                    .setMessage("given up with its volumes").setTimestamp(tx.now())).build());
        }
    }

    private boolean isLost(Task task) {
        return Rejections.isOnNode(task) && !(tx.get(Table.NODES, task.getNodeId()) instanceof Node node
                && node.getStatus().getState() != NodeStatus.State.DOWN);
    }

    private Task successor(Task old, String id) {
        return old.toBuilder().setId(id).clearMeta().clearAnnotations().clearNodeId().clearNetworks().clearVolumes()
                .clearAssignedGenericResources()
                .setEndpoint(old.getEndpoint().toBuilder().clearPorts().clearVirtualIps())
                .setDesiredState(TaskState.RUNNING)
                .setStatus(TaskStatus.newBuilder().setState(TaskState.NEW).setMessage("created").setTimestamp(tx.now()))
                .build();
    }

    private SlotVolumes put(SlotVolumes.Builder record) {
        return SlotHomes.put(tx, record.build());
    }
}
