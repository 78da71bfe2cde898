package io.osmia.localdata.internal;

import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.DataRecords;
import io.osmia.store.DataUse;
import io.osmia.store.HeldVolumes;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The changes of a slot's record, each within one transaction (rule 4.9.5). An operation goes from COPYING over STOPPED and
 * STARTING to ENDED. Only {@link #arrive} changes the home, so ending an operation before that leaves the slot on its data.
 */
public record SlotEdits(Tx tx, VolumeSlot slot) {

    private static final String BUSY =
            "is being moved, saved or restored; wait, or cancel that with 'osmia volume return'";

    public SlotVolumes begin(VolumeOperation.Builder operation) {
        SlotVolumes record = put(idle().toBuilder());
        boolean inPlace = operation.getNodeId().equals(record.getNodeId());
        List<String> names = inPlace ? record.getVolumesList() : DataGroup.around(tx, record).names();
        Stream.of(record.getNodeId(), operation.getNodeId()).forEach(node -> requireIdle(node, names));
        if (!inPlace) {
            slot.requireNone(tx, new DataGroup(tx, operation.getNodeId(), names).tasks());
            requireNoOtherOwner(record.getNodeId(), operation.getNodeId(), names);
            slot.refuseIf(tx,
                    operation.getKind() == Kind.RESTORE && !record.getVolumesList().containsAll(names)
                            && !isDown(tx, record.getNodeId()),
                    "has to be on one node with " + NamedVolumes.text(names) + "; restore it there, or move it first");
        }
        return put(record.toBuilder()
                .setOperation(operation.addAllVolumes(names).setStep(Step.COPYING).setBegan(tx.now())));
    }

    /** A stopped slot would take the arriving files for its own. */
    private void requireNoOtherOwner(String source, String target, List<String> names) {
        SlotHomes.onNode(tx, target).stream()
                .filter(other -> !other.getNodeId().equals(source)
                        && List.of("", target).contains(other.getLeftOnNodeId())
                        && !Collections.disjoint(names, other.getVolumesList()))
                .findFirst()
                .ifPresent(other -> slot.refuseIf(tx, true, "would replace the data of " + SlotHomes.name(tx, other)
                        + " there; choose another node, or give those up with 'osmia volume release'"));
    }

    SlotVolumes idle() {
        SlotVolumes record = slot.require(tx);
        slot.refuseIf(tx, record.getOperation().getStep() != Step.ENDED, BUSY);
        requireIdle(record.getNodeId(), record.getVolumesList());
        return record;
    }

    private void requireIdle(String nodeId, List<String> names) {
        SlotHomes.operations(tx, nodeId, names).findFirst().ifPresent(
                other -> slot.refuseIf(tx, true,
                        "shares a volume with " + SlotHomes.name(tx, other) + ", which " + BUSY));
    }

    /** The present record, unless the operation has ended or its data are no longer those of the slot. */
    public static SlotVolumes during(View view, SlotVolumes begun) {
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

    /** Has the orchestrator stop the users of the data. Their successors get no node meanwhile. */
    public SlotVolumes stop(SlotVolumes begun) {
        SlotVolumes.Builder record = during(tx, begun).toBuilder();
        Kind kind = record.getOperation().getKind();
        List<Task> users = DataGroup.of(tx, begun).tasksAgainst(kind);
        slot.refuseIf(tx, kind != Kind.RESTORE && users.stream().anyMatch(this::isLost),
                "has a task on a node that is down");
        slot.requireNone(tx, users.stream().filter(task -> TaskFacts.isWanted(task) && !isLost(task)
                && (task.hasJobIteration()
                        || Collections.disjoint(DataUse.of(tx, task).names(), begun.getOperation().getVolumesList()))));
        // The new task of an update may never get its image. Only a move may give it the node that it waits for.
        users.stream().map(VolumeSlot::of).filter(_ -> kind != Kind.RESTORE).forEach(user -> user.refuseIf(tx,
                user.tasks(tx, task -> TaskFacts.isAlive(task) && (kind == Kind.BACKUP || Rejections.isOnNode(task)))
                        .size() > 1,
                "has two tasks; try again when its update has ended"));
        record.getOperationBuilder().setStep(Step.STOPPED);
        put(record);
        evict(Stream.concat(users.stream(), slot.tasks(tx, TaskFacts::isAlive).stream()));
        return slot.read(tx);
    }

    /** Lets the task start again, while the operation goes on. */
    SlotVolumes resume(SlotVolumes begun) {
        return put(during(tx, begun).toBuilder().setOperation(begun.getOperation()));
    }

    /**
     * The target becomes the home of all users.
     *
     * @param arrived the data whose files it has got
     */
    public SlotVolumes arrive(SlotVolumes begun, Collection<String> arrived) {
        SlotVolumes before = during(tx, begun);
        String source = before.getNodeId();
        String target = before.getOperation().getNodeId();
        List<String> names = before.getOperation().getVolumesList();
        boolean moves = before.getOperation().getKind() == Kind.MOVE;
        Stream.of(source, target).forEach(node -> slot.requireNone(tx, new DataGroup(tx, node, names).tasks()));
        slot.refuseIf(tx, moves && !names.containsAll(DataGroup.around(tx, before).names()),
                "has got further volumes meanwhile");
        DataRecords.transfer(tx, names, source, target);
        HeldVolumes.mark(tx, target, List.copyOf(arrived), false);

        SlotVolumes.Builder record = SlotHomes.at(before, target);
        record.getOperationBuilder().setStep(Step.STARTING);
        if (moves) {
            HeldVolumes.mark(tx, source, List.copyOf(arrived), true);
            return put(record.setSourceNodeId(source));
        }
        // A volume that the slot has got after its backup begins empty.
        before.getVolumesList().forEach(name -> DataRecords.settle(tx, target, name,
                arrived.contains(name) ? Evidence.EXISTS : Evidence.NOTHING));
        // Those of other slots wait for their own restore, also beside the empty volume that a refused one leaves.
        names.stream().filter(name -> !before.getVolumesList().contains(name)).forEach(
                name -> DataRecords.put(tx,
                        DataRecords.ensure(tx, target, name).toBuilder().setEvidence(Evidence.MARKED)));
        put(record.clearSourceNodeId().clearLeftOnNodeId());
        new DataUpkeep(tx).giveUp(slot, before.getLeftOnNodeId(), List.copyOf(arrived));
        return slot.read(tx);
    }

    /**
     * Ends the operation, if it is still under way. A move is undone if no task can have written to the copy.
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
        if (operation.getStep() == Step.STARTING && !error.isEmpty()
                && tx.get(Table.NODES, present.getSourceNodeId()) != null && isUntouched(present)) {
            DataRecords.transfer(tx, operation.getVolumesList(), present.getNodeId(), present.getSourceNodeId());
            put(SlotHomes.at(record.build(), present.getSourceNodeId()));
            HeldVolumes.mark(tx, present.getNodeId(), operation.getVolumesList(), true);
            evict(DataGroup.of(tx, present).tasks());
            return slot.read(tx);
        }
        return put(record);
    }

    private boolean isUntouched(SlotVolumes moved) {
        boolean rejected =
                tx.get(Table.TASKS, moved.getOperation().getTaskId()) instanceof Task task && Rejections.byNode(task);
        return moved.getOperation().getVolumesCount() > 0 && moved.getOperation().getVolumesList().stream()
                .allMatch(name -> DataRecords.current(tx, moved.getSourceNodeId(), name).isEmpty() && DataRecords
                        .current(tx, moved.getNodeId(), name)
                        .filter(data -> data
                                .getAssignments() <= (rejected && moved.getVolumesList().contains(name) ? 1 : 0))
                        .isPresent());
    }

    /** Asks the orchestrator to replace those of the tasks that have a node, and to give up those whose node is lost. */
    void evict(Stream<Task> tasks) {
        SlotVolumes.Builder record = SlotHomes.stored(tx, slot.serviceId(), slot.number()).toBuilder();
        tasks.filter(Rejections::isOnNode).distinct().forEach(task -> {
            record.addEvictedTaskIds(task.getId());
            if (isLost(task)) {
                record.addLostTaskIds(task.getId());
            }
        });
        put(record);
    }

    boolean isLost(Task task) {
        return Rejections.isOnNode(task) && isDown(tx, task.getNodeId());
    }

    static boolean isDown(View view, String nodeId) {
        return !(view.get(Table.NODES, nodeId) instanceof Node node)
                || node.getStatus().getState() == NodeStatus.State.DOWN;
    }

    private SlotVolumes put(SlotVolumes.Builder record) {
        return SlotHomes.put(tx, record.build());
    }
}
