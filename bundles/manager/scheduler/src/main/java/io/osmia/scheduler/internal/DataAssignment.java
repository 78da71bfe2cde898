package io.osmia.scheduler.internal;

import io.osmia.model.DataClaims;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.model.TaskRole;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.StagingLabels;
import io.osmia.settings.VolumePolicy;
import io.osmia.settings.VolumeWriters;
import io.osmia.store.DataRecords;
import io.osmia.store.DataUse;
import io.osmia.store.HeldVolumes;
import io.osmia.store.RecordKind;
import io.osmia.store.SlotHomes;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.osmia.DataClaim;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Task;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the records of a task's local data in the transaction that gives it its node (rule 4.9.2). */
record DataAssignment(Tx tx, DataUse use, String nodeId) {

    DataAssignment(Tx tx, Task task) {
        this(tx, DataUse.of(tx, task), task.getNodeId());
    }

    /** Whether no move, backup, restore or release has come between the decision and now. */
    boolean holds() {
        return !use.binds() || (DataClaims.of(use.task()).getGeneration() == DataRecords.generation(tx, use.names())
                && HomeChoice.stop(tx, use, nodeId).isEmpty());
    }

    /** Returns the task with the claim that its node has to check. */
    Task write(DataClaim decided) {
        if (use.policy() == VolumePolicy.DISPOSABLE) {
            return use.task();
        }
        use.names().forEach(this::takeOver);
        if (use.hasHome() || !use.spreads()) {
            use.written().forEach(this::count);
        }
        DataClaim.Builder claim = decided.toBuilder().setExclusive(use.isExclusive()).addAllAfterTaskIds(predecessors())
                .setStay(use.stays() || SlotHomes.anyStays(tx, nodeId, use.names()));
        use.names()
                .forEach(name -> DataRecords.current(tx, nodeId, name).map(this::demanded).ifPresent(claim::addCopies));
        Task task = DataClaims.with(use.task(), claim.build());
        if (use.hasHome()) {
            settle(task);
        }
        return task;
    }

    /** Drops the records of nodes that have rejected the first tasks, and follows a machine that has joined again. */
    private void takeOver(String name) {
        for (LocalData data : DataRecords.named(tx, name)) {
            if (!data.getNodeId().equals(nodeId) && DataRecords.isVoid(tx, data)) {
                SlotHomes.users(tx, data)
                        .forEach(slot -> SlotHomes.put(tx, slot.toBuilder().clearNodeId().clearVolumes().build()));
                DataRecords.remove(tx, data);
            } else if (!data.getFormer() && tx.get(Table.NODES, data.getNodeId()) == null
                    && DataRecords.isFoundOn(tx, data, nodeId)) {
                DataRecords.transfer(tx, List.of(name), data.getNodeId(), nodeId);
            }
        }
    }

    private void count(String name) {
        LocalData data = demanded(DataRecords.ensure(tx, nodeId, name));
        DataRecords.put(tx, data.toBuilder().setAssignments(Math.min(2, data.getAssignments() + 1)));
    }

    /** To remove the services and then their volume is the usual way to begin anew, and no loss. */
    private LocalData demanded(LocalData data) {
        return SlotHomes.users(tx, data).isEmpty() ? data.toBuilder().clearEvidence().build() : data;
    }

    /** The tasks of removed services, and the slot's own task if its drain was taken back. */
    private List<String> predecessors() {
        Task task = use.task();
        boolean asked =
                Stream.of(use.service(), use.service().toBuilder().setAnnotations(task.getServiceAnnotations()).build())
                        .anyMatch(spec -> StagingLabels.isStaged(spec) || VolumeWriters.areSeveral(spec));
        StagedUpdate staged = RecordKind.STAGED_UPDATE.get(tx, task.getServiceId());
        return DataUse.tasks(tx, nodeId, NamedVolumes.names(NamedVolumes.mounts(task, true).stream()))
                .filter(Rejections::isOnNode)
                .filter(other -> !TaskFacts.isWanted(other) || tx.get(Table.SERVICES, other.getServiceId()) == null
                        || (!asked && other.getServiceId().equals(task.getServiceId())
                                && other.getSlot() == task.getSlot()
                                && TaskRole.of(staged, other) == TaskRole.of(staged, task)))
                .map(Task::getId).toList();
    }

    /** A slot with a home leaves it only when a task runs elsewhere. */
    private void settle(Task task) {
        SlotVolumes slot = SlotHomes.current(tx, task.getServiceId(), task.getSlot());
        if (slot.getNodeId().isEmpty()) {
            // A removed service of the same name may have left backups, which those of an empty volume must not displace.
            boolean anew = slot.getBeganAnew() || !HeldVolumes.of(tx, nodeId).keySet().containsAll(use.written());
            SlotVolumes.Builder home = SlotHomes.following(tx, slot, task).toBuilder().setBeganAnew(anew);
            if (home.getLeftOnNodeId().isEmpty() && !slot.getReleased() && !use.spreads()) {
                leftByPartner().ifPresent(home::setLeftOnNodeId);
            }
            SlotHomes.put(tx, home.build());
        } else if (slot.getOperation().getStep() == Step.STARTING) {
            SlotHomes.put(tx,
                    slot.toBuilder().setOperation(slot.getOperation().toBuilder().setTaskId(task.getId())).build());
        }
    }

    /** A slot that follows a writer which runs without the shared data lacks them too. */
    private Optional<String> leftByPartner() {
        return SlotHomes.onNode(tx, nodeId).stream()
                .filter(other -> other.getNodeId().equals(nodeId)
                        && !Collections.disjoint(use.written(), other.getVolumesList()))
                .map(SlotVolumes::getLeftOnNodeId).filter(left -> !left.isEmpty()).findFirst();
    }
}
