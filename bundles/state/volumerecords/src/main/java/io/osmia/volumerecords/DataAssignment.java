package io.osmia.volumerecords;

import io.osmia.model.DataClaims;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.ImageReference;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.model.TaskRole;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StagingLabels;
import io.osmia.settings.VolumePolicy;
import io.osmia.settings.VolumeWriters;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.osmia.DataClaim;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.Evidence;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Writes the records of a task's local data in the transaction that gives it its node, or its reason to wait (rule 4.9.2). */
public final class DataAssignment {

    private final Tx tx;
    private final DataUse use;
    private final String nodeId;

    public DataAssignment(Tx tx, Task task) {
        this.tx = tx;
        this.use = DataUse.of(tx, task);
        this.nodeId = task.getNodeId();
    }

    /** A hash of the copies that a decision has read; never 0. Replicas are placed in one round, so it skips each other's homes. */
    static long digest(DataUse use, List<DataRecord> records) {
        long digest = 0;
        for (DataRecord record : records) {
            for (Copy copy : record.copies()) {
                if (!use.spreads() || copy.slots().contains(use.slotName()) || copy.state() == State.STALE) {
                    digest = 31 * digest + Objects.hash(copy.nodeId(), copy.engine(), copy.stored().getStateValue(),
                            copy.generation(), copy.isWritten(), copy.stored().getContentValue(),
                            copy.divergedSlots().contains(use.slotName()),
                            use.spreads() ? List.of() : List.copyOf(copy.slots()));
                }
            }
        }
        return 2 * digest + 1;
    }

    /** Whether the records are still those on which the scheduler has based its decision about the task. */
    public static boolean holds(Tx tx, Task decided) {
        return !NamedVolumes.anyMounted(decided.getSpec()) || !DataScheduling.binds(tx, decided)
                || new DataAssignment(tx, decided).holds(DataClaims.of(decided));
    }

    private boolean holds(DataClaim findings) {
        if (!isAssigned() && findings.getCopiesCount() == 0) {
            return true;
        }
        if (findings.getGeneration() != digest(use,
                use.names().stream().map(name -> new DataRecord(tx, name)).toList())) {
            return false;
        }
        List<String> nodes = new ArrayList<>(Copy.distinctNodes(use.homes(tx)));
        nodes.add(nodeId);
        return !isAssigned()
                || (!use.slot(tx).getStopped() && new DataWaits(tx, use, List.of()).forOperation(nodes).isEmpty());
    }

    private boolean isAssigned() {
        return use.task().getStatus().getState() == TaskState.ASSIGNED;
    }

    /** Writes the decision into the records. Returns the changed task, with the claim that its node has to check. */
    public static Task record(Tx tx, Task decided, Task changed) {
        Task written =
                NamedVolumes.anyMounted(changed.getSpec()) ? new DataAssignment(tx, changed).write(decided) : changed;
        return isDisposableByDefault(tx, written)
                ? DataClaims.with(written, DataClaims.of(written).toBuilder().setDisposable(true).build())
                : written;
    }

    /** A node sees the labels of the service, but not those of the cluster. */
    private static boolean isDisposableByDefault(Tx tx, Task task) {
        return task.getStatus().getState() == TaskState.ASSIGNED && task.getSpec().hasContainer()
                && tx.get(Table.SERVICES, task.getServiceId()) instanceof Service service
                && !ServiceSettings.VOLUMES.isSet(service.getSpec())
                && DataUse.policy(tx, service.getId()) == VolumePolicy.DISPOSABLE;
    }

    /** A task that waits joins its copies too, so that a conflict between them outlives their nodes. */
    private Task write(Task decided) {
        DataClaim findings = DataClaims.of(decided);
        if (use.isRecorded() && findings.getCopiesCount() > 0) {
            use.written()
                    .forEach(name -> DataRecord.change(tx, name, record -> join(record, record.claimedBy(decided))));
            DataSlots.change(tx, use.task().getServiceId(), use.number(), _ -> {});
        }
        if (!isAssigned()) {
            return use.task();
        }
        if (use.policy() == VolumePolicy.DISPOSABLE) {
            List<LocalData> others = copiesOfOthers();
            return others.isEmpty() ? use.task()
                    : DataClaims.with(use.task(), DataClaim.newBuilder().addAllCopies(others).build());
        }
        if (use.isRecorded()) {
            // A removed service of the same name may have left backups, which those of an empty volume must not displace.
            boolean startedEmpty = use.slot(tx).getVolumesCount() == 0
                    && use.written().stream().anyMatch(name -> ReportedVolumes.find(tx, nodeId, name).isEmpty());
            new Rejoins(tx, use).assigned(nodeId);
            use.written().forEach(name -> DataRecord.change(tx, name, this::start));
            noteSlot(startedEmpty);
        }
        return DataClaims.with(use.task(), claim(findings));
    }

    /** Records the copies of a task that has its node already when its data begin to count, as after a change of its policy. */
    public void adopt(List<String> names) {
        for (String name : names) {
            DataRecord.change(tx, name, record -> {
                start(record);
                record.put(record.onOrNew(nodeId).written());
            });
        }
        noteSlot(false);
    }

    /** Adds the slot to the found copies, where it takes the place of the slots of removed services. */
    private void join(DataRecord record, List<Copy> found) {
        CopySearch.join(tx, use, record, found);
        if (!found.isEmpty()) {
            record.forget(new CopySlots(tx, record.homeOf(use.slotName()).orElseThrow()).removed());
        }
    }

    private void start(DataRecord record) {
        Copy target = record.onOrNew(nodeId);
        if (record.on(nodeId).isEmpty() && runsWithoutEngine()) {
            target = target.foundInEngine("");
        }
        record.start(sharing(record), target);
        record.put(demanded(record.present(target)).writerAssigned(tx.now()));
    }

    /** The slots that change their home together with this one. Without a home, they are those with the same conflicting copy. */
    private List<String> sharing(DataRecord record) {
        if (record.homeOf(use.slotName()).orElse(null) instanceof Copy own) {
            return new CopySlots(tx, own).sharingWith(use);
        }
        List<String> withoutCopy =
                record.conflictsOf(use.slotName()).stream().flatMap(copy -> copy.divergedSlots().stream())
                        .filter(slot -> record.homeOf(slot).isEmpty()).distinct().toList();
        return new CopySlots(tx, record.onOrNew(nodeId)).sharingWith(use, withoutCopy);
    }

    private boolean runsWithoutEngine() {
        return tx.get(Table.NODES, nodeId) instanceof Node node && ImageReference
                .parse(use.task().getSpec().getContainer().getImage())
                .filter(image -> ExecutorClaims.isClaimed(node.getDescription().getEngine(), image)).isPresent();
    }

    /** The copy as its node has to find it. One that is not in use may be missing: to delete it is the usual way to start empty. */
    private Copy demanded(Copy copy) {
        return copy.state() == State.LOST || new CopySlots(tx, copy).isInUse() ? copy
                : copy.observedAs(Evidence.NOTHING);
    }

    private void noteSlot(boolean startedEmpty) {
        DataSlots.change(tx, use.task().getServiceId(), use.number(), slot -> {
            SortedSet<String> names = new TreeSet<>(slot.getVolumesList());
            names.addAll(use.written());
            slot.clearVolumes().addAllVolumes(names).clearReleased().setBeganAnew(slot.getBeganAnew() || startedEmpty);
            if (slot.getOperation().getStep() == Step.STARTING) {
                slot.getOperationBuilder().setTaskId(use.task().getId());
            }
        });
    }

    private DataClaim claim(DataClaim findings) {
        List<Copy> mounted = use.names().stream().flatMap(name -> new DataRecord(tx, name).on(nodeId).stream())
                .filter(copy -> copy.state() != State.STALE).toList();
        boolean stays = use.stays() || CopySlots.anyStays(tx, mounted);
        DataClaim.Builder claim =
                DataClaim.newBuilder().setExclusive(use.isExclusive()).addAllAfterTaskIds(predecessors())
                        .setStay(stays || (!mounted.isEmpty() && mounted.stream().noneMatch(Copy::isTolerated)));
        claim.addAllScratch(use.scratch()).setInitializes(initializes());
        claim.addAllShared(use.sharedWithContainers(tx)).setRejoins(use.slot(tx).getRejoins());
        if (claim.getSharedCount() > 0) {
            claim.setProjectFolder(use.sharing(tx).folders().root());
        }
        for (Copy copy : mounted) {
            boolean own = copy.slots().contains(use.slotName()) && use.isRecorded();
            Copy wanted = own ? copy : demanded(copy);
            claim.addCopies((stays || use.keeps(tx, copy) ? wanted : copy.observedAs(Evidence.NOTHING)).toClaim());
        }
        List<Copy> elsewhere = use.isRecorded() ? use.conflicts(tx)
                : findings.getCopiesList().stream().map(Copy::new).filter(copy -> use.keeps(tx, copy)).toList();
        Copy.distinctNodes(elsewhere).stream().filter(node -> !node.equals(nodeId)).findFirst()
                .ifPresent(claim::setMissedNodeId);
        return claim.build();
    }

    /** Whether the task writes data that its node has no files of, and does not replace a task that runs without any. */
    private boolean initializes() {
        Task task = use.task();
        // Nodes report no folders of a global service.
        List<String> written = !use.service().hasGlobal() ? use.written()
                : NamedVolumes.names(NamedVolumes.mounts(task, false).stream()
                        .filter(mount -> !mount.getReadonly() && use.policy().keeps(mount)));
        return written.stream()
                .anyMatch(name -> ReportedVolumes.find(tx, nodeId, name).map(NodeVolume::getEmpty).orElse(true))
                && tx.find(Table.TASKS, By.node(nodeId)).stream()
                        .noneMatch(other -> other.getServiceId().equals(task.getServiceId())
                                && other.getSlot() == task.getSlot()
                                && other.getStatus().getState() == TaskState.RUNNING
                                && NamedVolumes.written(other).equals(NamedVolumes.written(task)));
    }

    /** The data of other slots that a disposable task writes. Its new files would hide their loss, unless the node notes that first. */
    private List<LocalData> copiesOfOthers() {
        List<LocalData> copies = new ArrayList<>();
        for (String name : NamedVolumes.written(use.task())) {
            new DataRecord(tx, name).on(nodeId).ifPresent(copy -> {
                if (new CopySlots(tx, copy).isExpectedByReader()) {
                    copies.add(copy.toClaim());
                } else if (!copy.allSlots().isEmpty()) {
                    copies.add(demanded(copy).toClaim());
                }
            });
        }
        return copies;
    }

    /** The tasks that have to stop first: those of removed services, and the slot's own task if its drain was taken back. */
    private List<String> predecessors() {
        return DataNodes.tasksMounting(tx, nodeId, NamedVolumes.names(NamedVolumes.mounts(use.task(), true).stream()))
                .filter(other -> Rejections.isOnNode(other) && isPredecessor(other)).map(Task::getId).toList();
    }

    private boolean isPredecessor(Task other) {
        Task task = use.task();
        if (!TaskFacts.isWanted(other) || tx.get(Table.SERVICES, other.getServiceId()) == null) {
            return true;
        }
        if (!other.getServiceId().equals(task.getServiceId()) || other.getSlot() != task.getSlot()) {
            return false;
        }
        // Canaries and blue-green ask for two versions side by side, not for one version twice.
        boolean twoVersions = !other.getSpec().equals(task.getSpec());
        boolean asked =
                Stream.of(use.service(), use.service().toBuilder().setAnnotations(task.getServiceAnnotations()).build())
                        .anyMatch(spec -> (twoVersions && StagingLabels.isStaged(spec))
                                || VolumeWriters.areSeveral(spec));
        StagedUpdate staged = RecordKind.STAGED_UPDATE.get(tx, task.getServiceId());
        return !asked && TaskRole.of(staged, other) == TaskRole.of(staged, task);
    }
}
