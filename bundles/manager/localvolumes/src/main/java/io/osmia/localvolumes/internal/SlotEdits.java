package io.osmia.localvolumes.internal;

import io.osmia.availability.StopGate;
import io.osmia.availability.StopPermit;
import io.osmia.model.Ownership;
import io.osmia.model.Rejections;
import io.osmia.model.StopCause;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.CopySlots;
import io.osmia.volumerecords.DataNodes;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataSlots;
import io.osmia.volumerecords.DataUse;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.osmia.VolumeOperation.Kind;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The steps of a slot's operation in the store, each within one transaction (rule 4.9.5). An operation goes from COPYING over STOPPED
 * and STARTING to ENDED. Only {@link #arrive} changes the current copies, so ending an operation before that leaves the slot on them.
 */
public record SlotEdits(Tx tx, VolumeSlot slot) {

    private static final String BUSY =
            "is being moved, backed up or restored; wait, or cancel that with 'osmia volume return %s'";

    /** @param operation with its id, kind, target and leadership */
    public SlotVolumes begin(VolumeOperation.Builder operation) {
        SlotVolumes record = slot.require(tx);
        slot.refuseIf(tx, !slot.spec(tx).hasReplicated(), "is not a replica of a replicated service");
        String target = operation.getNodeId();
        List<Copy> homes = slot.homes(tx, record.getVolumesList());
        Optional<Copy> apart = homes.stream().filter(home -> !DataGroup.isAt(tx, home, target)).findFirst();
        slot.refuseIf(tx, operation.getKind() != Kind.RESTORE && homes.isEmpty(), "has no volumes on any node yet");
        slot.refuseIf(tx, operation.getKind() == Kind.MOVE && apart.isEmpty(), "is on that node already");
        operation.setSourceNodeId(apart.map(Copy::nodeId).orElse(target)).addAllHomeNodeIds(nodeIds(homes));
        operation.setSourceDown(DataNodes.isDown(tx, operation.getSourceNodeId()));
        operation.addAllVolumes(operation.getKind() == Kind.MOVE
                ? DataGroup.of(tx, record.toBuilder().setOperation(operation).build()).names()
                : record.getVolumesList());
        requireIdle(target, operation.getVolumesList(), operation.getRunId());
        requirePossible(record.toBuilder().setOperation(operation).build());
        return slot.change(tx, stored -> stored.setOperation(operation.setStep(Step.COPYING).setBegan(tx.now())));
    }

    private static List<String> nodeIds(List<Copy> copies) {
        return copies.stream().map(Copy::nodeId).toList();
    }

    /** @param runId the operations of this run may share data; empty for none */
    void requireIdle(String target, List<String> names, String runId) {
        slot.refuseIf(tx, slot.stored(tx).getOperation().getStep() != Step.ENDED, BUSY.formatted(slot.name(tx)));
        List<String> nodes = new ArrayList<>(nodeIds(slot.homes(tx, names)));
        nodes.add(target);
        for (SlotVolumes other : DataSlots.operations(tx, nodes, names)) {
            String name = VolumeSlot.of(other).name(tx);
            slot.refuseIf(tx, runId.isEmpty() || !runId.equals(other.getOperation().getRunId()),
                    "shares a volume with " + name + ", which " + BUSY.formatted(name));
        }
    }

    private void requirePossible(SlotVolumes begun) {
        VolumeOperation operation = begun.getOperation();
        String source = operation.getSourceNodeId();
        DataGroup group = DataGroup.of(tx, begun);
        slot.refuseIf(tx, operation.getKind() != Kind.RESTORE && group.isHalfRestored(),
                "is only partly restored; restore it again, or release it");
        if (operation.getKind() == Kind.MOVE) {
            slot.refuseIf(tx, !group.names().equals(operation.getVolumesList()),
                    "got different volumes in the meantime");
            slot.refuseIf(tx, group.copies().stream().anyMatch(copy -> copy.state() == State.LOST),
                    "has lost files; restore or release them first");
        } else if (operation.getKind() == Kind.RESTORE && !source.equals(operation.getNodeId())
                && !DataNodes.isDown(tx, source)) {
            List<String> names = DataGroup.around(tx, slot, source).names();
            slot.refuseIf(tx, !begun.getVolumesList().containsAll(names),
                    "has to be on one node with " + NamedVolumes.text(names) + "; restore it there, or move it first");
        }
        if (operation.getKind() != Kind.BACKUP) {
            operation.getVolumesList()
                    .forEach(name -> requireFree(new DataRecord(tx, name).onOrNew(operation.getNodeId()), group));
        }
    }

    /** Refuses a target that other slots have. Even a stopped one would take the arriving files for its own. */
    private void requireFree(Copy target, DataGroup group) {
        if (group.copies().contains(target)) {
            return;
        }
        Set<String> arriving = new HashSet<>(Set.of(slot.name(tx)));
        group.copies().stream().filter(copy -> copy.name().equals(target.name()))
                .forEach(copy -> arriving.addAll(copy.slots()));
        List<Task> stopping = group.tasks().toList();
        slot.requireNone(tx, new DataGroup(tx, List.of(target)).tasks().filter(task -> !stopping.contains(task)));
        for (String other : target.allSlots()) {
            slot.refuseIf(tx, !arriving.contains(other) && new CopySlots(tx, target).find(other).isPresent(),
                    "would replace the data of " + other
                            + " there; choose another node, or abandon that data with 'osmia volume release "
                            + other + "'");
        }
    }

    /** Refuses if the operation has ended, or if its data are no longer those of the slot. */
    public static void requireUnderWay(View view, SlotVolumes begun) {
        VolumeSlot slot = VolumeSlot.of(begun);
        slot.refuseIf(view, !isUnderWay(slot.stored(view), begun), "no longer has this operation");
        slot.refuseIf(view, !slot.read(view).getVolumesList().containsAll(begun.getVolumesList())
                || !nodeIds(slot.homes(view, begun.getVolumesList())).equals(begun.getOperation().getHomeNodeIdsList()),
                "got a different node or different volumes in the meantime");
    }

    private static boolean isUnderWay(SlotVolumes record, SlotVolumes begun) {
        return record.getOperation().getId().equals(begun.getOperation().getId())
                && record.getOperation().getStep() != Step.ENDED;
    }

    /**
     * Has the orchestrator stop the tasks on the data of all these operations, or of none. Their successors get no node meanwhile.
     *
     * @return the gate's veto
     */
    public static Optional<String> stop(Tx tx, List<SlotVolumes> together) {
        if (together.isEmpty()) {
            return Optional.empty();
        }
        together.forEach(begun -> requireUnderWay(tx, begun));
        VolumeOperation operation = together.getFirst().getOperation();
        return StopGate.pass(tx, OperationStops.cause(operation),
                new OperationStops(tx).tasks(together), operation.getAllowUnavailable(),
                permit -> together.forEach(begun -> new SlotEdits(tx, VolumeSlot.of(begun)).stopTasks(permit, begun)));
    }

    private void stopTasks(StopPermit permit, SlotVolumes begun) {
        Kind kind = begun.getOperation().getKind();
        List<Task> mounting = DataGroup.of(tx, begun).tasksAgainst(kind);
        slot.requireNone(tx,
                mounting.stream().filter(task -> TaskFacts.isWanted(task) && !isLost(task) && (task.hasJobIteration()
                        || Collections.disjoint(DataUse.of(tx, task).names(), begun.getOperation().getVolumesList()))));
        for (Task task : kind == Kind.RESTORE ? List.<Task>of() : mounting) {
            slot.refuseIf(tx, isLost(task), "has a task on a node that is down");
            // The new task of an update may never get its image. Only a move may give it the node that it waits for.
            VolumeSlot other = VolumeSlot.of(task);
            List<Task> alive =
                    other.tasks(tx, one -> TaskFacts.isAlive(one) && (kind == Kind.BACKUP || Rejections.isOnNode(one)));
            other.refuseIf(tx, alive.size() > 1, "has two tasks; try again when its update has ended");
        }
        evict(permit, new OperationStops(tx).stoppedBy(begun).toList());
        goTo(Step.STOPPED);
    }

    /** Lets the task start again, while the operation goes on under the leadership in {@code begun}. */
    public SlotVolumes resume(SlotVolumes begun) {
        requireUnderWay(tx, begun);
        return slot.change(tx, stored -> stored.getOperationBuilder().setStep(Step.COPYING)
                .setLeadership(begun.getOperation().getLeadership()));
    }

    private SlotVolumes goTo(Step step) {
        return slot.change(tx, stored -> stored.getOperationBuilder().setStep(step));
    }

    /**
     * Nodes replace one volume after the other, and they or the leader can fail in between. So a restore of several volumes that
     * overwrites data first bars all their copies, until {@link #arrive} or a release (rule 4.9.11). A move can no longer be resumed.
     *
     * @param incoming for each operation of the run, the data whose files its target has fetched
     */
    public static void beforeReplacing(Tx tx, Map<SlotVolumes, Set<String>> incoming) {
        incoming.keySet().forEach(begun -> new SlotEdits(tx, VolumeSlot.of(begun)).requireStopped(begun));
        SlotVolumes first = incoming.keySet().iterator().next();
        if (first.getOperation().getKind() == Kind.MOVE) {
            VolumeSlot.of(first).change(tx, stored -> stored.getOperationBuilder().clearResumableIn());
        }
        if (first.getOperation().getKind() != Kind.RESTORE
                || incoming.values().stream().mapToInt(Set::size).sum() < 2) {
            return;
        }
        List<Copy> homes = new ArrayList<>();
        List<Copy> barred = new ArrayList<>();
        incoming.forEach((begun, names) -> {
            homes.addAll(VolumeSlot.of(begun).homes(tx, names));
            names.forEach(name -> new DataRecord(tx, name).on(begun.getOperation().getNodeId())
                    .filter(copy -> copy.state() != State.STALE).ifPresent(barred::add));
        });
        if (!Collections.disjoint(homes, barred)) {
            barred.addAll(homes);
        }
        VolumeSlot slot = VolumeSlot.of(first);
        String subject = first.getOperation().getRunId().isEmpty() ? slot.name(tx)
                : slot.spec(tx).getAnnotations().getLabelsOrDefault(Ownership.STACK_LABEL, slot.name(tx));
        for (Copy copy : barred) {
            DataRecord.change(tx, copy.name(), record -> record.put(copy.restoreBegun(subject)));
        }
    }

    /** Refuses unless the operation can go on and its tasks have ended. Call it before {@link #arrive}, in the same transaction. */
    public void requireStopped(SlotVolumes begun) {
        requireUnderWay(tx, begun);
        requirePossible(begun);
        slot.requireNone(tx, DataGroup.of(tx, begun).tasks());
    }

    /**
     * Makes the target's copies the homes of all their slots.
     *
     * @param arrived for a restore, the data that the backup has
     */
    public SlotVolumes arrive(SlotVolumes begun, Collection<String> arrived) {
        String target = begun.getOperation().getNodeId();
        DataGroup group = DataGroup.of(tx, begun);
        evict(group.slots().stream().flatMap(other -> other.tasks(tx, TaskFacts::isAlive).stream()));
        if (begun.getOperation().getKind() == Kind.MOVE) {
            for (Copy source : group.copies()) {
                DataRecord.change(tx, source.name(),
                        record -> record.transfer(source, record.onOrNew(target), record.nextGeneration(tx.now())));
            }
        } else {
            begun.getVolumesList()
                    .forEach(name -> DataRecord.change(tx, name,
                            record -> restored(record, begun.getOperation(), arrived)));
            // A server must not answer its clients from files that may be damaged.
            boolean awaitsDump = !Collections.disjoint(arrived, begun.getOperation().getInconsistentVolumesList());
            slot.change(tx, stored -> stored.clearRejoins()
                    .setStopped(awaitsDump || (stored.getStopped() && !stored.getAwaitsDump()))
                    .setAwaitsDump(awaitsDump));
        }
        return goTo(Step.STARTING);
    }

    /** Records the restore of one volume. One that the backup lacks keeps the files that it has on the target, or starts empty. */
    private void restored(DataRecord record, VolumeOperation restore, Collection<String> arrived) {
        String target = restore.getNodeId();
        SequencedSet<String> mounting = new LinkedHashSet<>(List.of(slot.name(tx)));
        Optional<Copy> home = record.homeOf(slot.name(tx));
        home.ifPresent(copy -> mounting.addAll(new CopySlots(tx, copy).sharingWith(slot.use(tx))));
        if (arrived.contains(record.name())) {
            List<Copy> before = record.copies();
            record.choose(List.copyOf(mounting), record.onOrNew(target), Evidence.EXISTS, tx.now());
            new ReplacedCopies(tx, record).note(before, restore);
            // By this id a cluster whose state went back to a backup recognizes the successor of its copy.
            home.filter(old -> record.present(old).state() == State.STALE)
                    .ifPresent(old -> record.put(record.onOrNew(target).historyContinued(old.id())));
        } else if (home.filter(copy -> DataGroup.isAt(tx, copy, target)).isEmpty()) {
            record.choose(List.of(slot.name(tx)), record.onOrNew(target), Evidence.NOTHING, tx.now());
        }
        // A reader may still run on a conflicting copy that has just become stale.
        evict(new DataGroup(tx, record.copies()).tasks().filter(
                task -> DataUse.of(tx, task).binds() && record.mountedBy(task).state() == State.STALE));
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
        if (operation.getKind() == Kind.MOVE && operation.getStep() == Step.STARTING && !error.isEmpty()
                && isUntouched(present)) {
            undoMove(operation);
        }
        if (operation.getKind() == Kind.BACKUP && error.isEmpty()) {
            noteSharedBackup(present);
        }
        return slot.change(tx, stored -> {
            stored.getOperationBuilder().setStep(Step.ENDED).setError(error).clearPaused();
            if (operation.getKind() == Kind.BACKUP) {
                stored.setBackupTried(tx.now()).setBackupError(error);
                if (error.isEmpty()) {
                    stored.setBackedUp(operation.getBegan());
                }
            }
        });
    }

    /** The backup also counts for the other slots whose volumes it has, unless they need a dump of their own. */
    private void noteSharedBackup(SlotVolumes saved) {
        for (VolumeSlot other : DataGroup.of(tx, saved).slots()) {
            boolean isSibling = other.serviceId().equals(slot.serviceId());
            SlotVolumes record = other.read(tx);
            if (!other.equals(slot) && record.getOperation().getStep() == Step.ENDED && saved.getBackupDoubt().isEmpty()
                    && saved.getVolumesList().containsAll(record.getVolumesList())
                    && (isSibling || ServiceSettings.BACKUP_COMMAND.of(other.spec(tx)).isBlank())) {
                other.change(tx, stored -> stored.setBackedUp(saved.getOperation().getBegan()).clearBackupError()
                        .clearBackupDoubt());
            }
        }
    }

    private boolean isUntouched(SlotVolumes moved) {
        VolumeOperation move = moved.getOperation();
        boolean rejected = tx.get(Table.TASKS, move.getTaskId()) instanceof Task task && Rejections.byNode(task);
        for (String name : move.getVolumesList()) {
            int harmless = rejected && moved.getVolumesList().contains(name) ? 1 : 0;
            if (new DataRecord(tx, name).onOrNew(move.getNodeId()).stored().getAssignments() > harmless) {
                return false;
            }
        }
        return true;
    }

    /** Makes the sources of the move the current copies again. False if one of them is gone or has been used since. */
    boolean undoMove(VolumeOperation move) {
        List<DataRecord> records = move.getVolumesList().stream().map(name -> new DataRecord(tx, name)).toList();
        for (DataRecord record : records) {
            Copy target = record.onOrNew(move.getNodeId());
            // The other engine of that node may have an older copy with the same id. Release 1.0.0 left the source one generation behind.
            Optional<Copy> source = record.copies().stream().filter(copy -> copy.state() == State.STALE
                    && copy.nodeId().equals(move.getSourceNodeId()) && copy.id().equals(target.id())
                    && copy.generation() >= target.generation() - 1)
                    .max(Comparator.comparingLong(Copy::generation));
            if (source.isEmpty() || target.state() == State.STALE
                    || tx.get(Table.NODES, move.getSourceNodeId()) == null) {
                return false;
            }
            record.transfer(target, source.get(), record.nextGeneration(tx.now()));
        }
        records.forEach(record -> record.save(tx));
        evict(DataNodes.tasksMounting(tx, move.getNodeId(), move.getVolumesList()));
        return true;
    }

    /** Has tasks replaced whose data are no longer the current ones. */
    void evict(Stream<Task> tasks) {
        List<Task> outdated = tasks.toList();
        StopGate.pass(tx, StopCause.DATA_REPLACED, outdated, permit -> evict(permit, outdated));
    }

    /** Asks the orchestrator to replace those of the tasks that have a node, and to give up those whose node is lost. */
    private void evict(StopPermit permit, List<Task> tasks) {
        permit.evict(slot.serviceId(), slot.number(), tasks.stream().filter(Rejections::isOnNode).distinct().toList(),
                this::isLost);
    }

    boolean isLost(Task task) {
        return Rejections.isOnNode(task) && DataNodes.isDown(tx, task.getNodeId());
    }
}
