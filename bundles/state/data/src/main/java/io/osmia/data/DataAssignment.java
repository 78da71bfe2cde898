package io.osmia.data;

import io.osmia.model.DataClaims;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.ImageReference;
import io.osmia.model.Rejections;
import io.osmia.model.TaskFacts;
import io.osmia.model.TaskRole;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.StagingLabels;
import io.osmia.settings.VolumePolicy;
import io.osmia.settings.VolumeWriters;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.DataClaim;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.LocalData.State;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.osmia.VolumeOperation.Step;
import io.osmia.wire.swarmkit.Node;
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

    /** Covers what a decision has read; never 0. Replicas are placed in one round, so they ignore each other's current copies. */
    static long digest(DataUse use, List<DataRecord> records) {
        long digest = 0;
        for (DataRecord record : records) {
            for (LocalData copy : record.copies()) {
                if (!use.spreads() || copy.getUsersList().contains(use.user()) || copy.getState() == State.STALE) {
                    digest = 31 * digest + Objects.hash(copy.getNodeId(), copy.getEngine(), copy.getStateValue(),
                            copy.getGeneration(), copy.getWritten(), copy.getMissedByList().contains(use.user()),
                            use.spreads() ? List.of() : List.copyOf(copy.getUsersList()));
                }
            }
        }
        return 2 * digest + 1;
    }

    static List<LocalData> named(List<LocalData> copies, String name) {
        return copies.stream().filter(copy -> copy.getName().equals(name)).toList();
    }

    /** The other users of a copy stay with one that has the policy. */
    static boolean anyUserStays(View view, List<LocalData> copies) {
        return copies.stream().flatMap(copy -> new DataUsers(view, copy).present().stream()).anyMatch(DataUse::stays);
    }

    boolean holds(DataClaim findings) {
        if (!isAssigned() && findings.getCopiesCount() == 0) {
            return true;
        }
        if (findings.getGeneration() != digest(use,
                use.names().stream().map(name -> new DataRecord(tx, name)).toList())) {
            return false;
        }
        List<String> nodes = new ArrayList<>(DataChoice.nodeIds(use.homes(tx)));
        nodes.add(nodeId);
        return !isAssigned() || new DataWaits(tx, use, List.of()).forOperation(nodes).isEmpty();
    }

    private boolean isAssigned() {
        return use.task().getStatus().getState() == TaskState.ASSIGNED;
    }

    /** A task that waits joins its copies too, so that the question about them outlives their nodes. */
    Task write(DataClaim findings) {
        if (use.isUser() && findings.getCopiesCount() > 0) {
            use.written().forEach(
                    name -> DataRecord.change(tx, name, record -> join(record, named(findings.getCopiesList(), name))));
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
        if (use.isUser()) {
            // A removed service of the same name may have left backups, which those of an empty volume must not displace.
            boolean anew = use.slot(tx).getVolumesCount() == 0
                    && use.written().stream().anyMatch(name -> ReportedVolumes.find(tx, nodeId, name).isEmpty());
            new Rejoins(tx, use).assigned(nodeId);
            use.written().forEach(name -> DataRecord.change(tx, name, this::start));
            noteSlot(anew);
        }
        return DataClaims.with(use.task(), claim(findings));
    }

    /** For a task that runs already when its data begin to count, as after a change of its policy. */
    public void adopt(List<String> names) {
        for (String name : names) {
            DataRecord.change(tx, name, record -> {
                start(record);
                record.put(record.onOrNew(nodeId).toBuilder().setWritten(true));
            });
        }
        noteSlot(false);
    }

    /** The new user has inherited all that the names of removed services stood for. */
    private void join(DataRecord record, List<LocalData> found) {
        record.join(use, found);
        if (!found.isEmpty()) {
            record.forget(new DataUsers(tx, record.usedBy(use.user()).orElseThrow()).removed());
        }
    }

    private void start(DataRecord record) {
        LocalData target = record.onOrNew(nodeId);
        if (record.on(nodeId).isEmpty() && runsWithoutEngine()) {
            target = target.toBuilder().clearEngine().build();
        }
        record.start(sharing(record), target);
        LocalData copy = demanded(record.present(target));
        record.put(copy.toBuilder().setUsed(tx.now()).setAssignments(Math.min(2, copy.getAssignments() + 1)));
    }

    /** The slots that go to a copy with this one. If their common copy is gone, they are those that miss the same one. */
    private List<String> sharing(DataRecord record) {
        if (record.usedBy(use.user()).orElse(null) instanceof LocalData own) {
            return new DataUsers(tx, own).sharingWith(use);
        }
        List<String> withoutCopy = record.missedBy(use.user()).stream().flatMap(copy -> copy.getMissedByList().stream())
                .filter(user -> record.usedBy(user).isEmpty()).distinct().toList();
        return new DataUsers(tx, LocalData.newBuilder().setName(record.name()).addAllUsers(withoutCopy).build())
                .sharingWith(use);
    }

    private boolean runsWithoutEngine() {
        return tx.get(Table.NODES, nodeId) instanceof Node node && ImageReference
                .parse(use.task().getSpec().getContainer().getImage())
                .filter(image -> ExecutorClaims.isClaimed(node.getDescription().getEngine(), image)).isPresent();
    }

    /** To remove the services and then their volume is the usual way to begin anew, and no loss. */
    private LocalData demanded(LocalData copy) {
        return copy.getState() == State.LOST || new DataUsers(tx, copy).isInUse() ? copy
                : copy.toBuilder().clearEvidence().build();
    }

    private void noteSlot(boolean anew) {
        DataSlots.change(tx, use.task().getServiceId(), use.number(), slot -> {
            SortedSet<String> names = new TreeSet<>(slot.getVolumesList());
            names.addAll(use.written());
            slot.clearVolumes().addAllVolumes(names).clearReleased().setBeganAnew(slot.getBeganAnew() || anew);
            if (slot.getOperation().getStep() == Step.STARTING) {
                slot.getOperationBuilder().setTaskId(use.task().getId());
            }
        });
    }

    private DataClaim claim(DataClaim findings) {
        List<LocalData> mounted = use.names().stream().flatMap(name -> new DataRecord(tx, name).on(nodeId).stream())
                .filter(copy -> copy.getState() != State.STALE).toList();
        DataClaim.Builder claim =
                DataClaim.newBuilder().setExclusive(use.isExclusive()).addAllAfterTaskIds(predecessors())
                        .setStay(use.stays() || anyUserStays(tx, mounted));
        claim.addAllShared(use.sharedWithContainers(tx)).setRejoins(use.slot(tx).getRejoins());
        if (claim.getSharedCount() > 0) {
            claim.setProjectFolder(use.sharing(tx).folders().root());
        }
        for (LocalData copy : mounted) {
            boolean own = copy.getUsersList().contains(use.user()) && use.isUser();
            claim.addCopies((own ? copy : demanded(copy)).toBuilder().clearUsers().clearMissedBy());
        }
        List<LocalData> wanted = use.isUser() ? use.missed(tx) : findings.getCopiesList();
        DataChoice.nodeIds(wanted).stream().filter(node -> !node.equals(nodeId)).findFirst()
                .ifPresent(claim::setMissedNodeId);
        return claim.build();
    }

    /** The data of other slots that a disposable task writes. Its new files would hide their loss, unless the node notes that first. */
    private List<LocalData> copiesOfOthers() {
        List<LocalData> copies = new ArrayList<>();
        for (String name : NamedVolumes.written(use.task())) {
            new DataRecord(tx, name).on(nodeId).filter(DataRecord::hasSlots)
                    .ifPresent(copy -> copies.add(demanded(copy).toBuilder().clearUsers().clearMissedBy().build()));
        }
        return copies;
    }

    /** The tasks of removed services, and the slot's own task if its drain was taken back. */
    private List<String> predecessors() {
        return DataUse.tasks(tx, nodeId, NamedVolumes.names(NamedVolumes.mounts(use.task(), true).stream()))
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
        boolean asked =
                Stream.of(use.service(), use.service().toBuilder().setAnnotations(task.getServiceAnnotations()).build())
                        .anyMatch(spec -> StagingLabels.isStaged(spec) || VolumeWriters.areSeveral(spec));
        StagedUpdate staged = RecordKind.STAGED_UPDATE.get(tx, task.getServiceId());
        return !asked && TaskRole.of(staged, other) == TaskRole.of(staged, task);
    }
}
