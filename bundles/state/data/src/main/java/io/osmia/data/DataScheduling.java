package io.osmia.data;

import io.osmia.data.DataPlacement.Wait;
import io.osmia.model.DataClaims;
import io.osmia.model.Displacement;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumePolicy;
import io.osmia.settings.VolumeWriters;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.DataClaim;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** All that the scheduler and the orchestrator ask about local data (rule 4.9). An instance serves one round of placements. */
public final class DataScheduling {

    /** The scheduler's filters. */
    public interface Nodes {

        /** Why the node cannot take the task that is being placed. */
        Optional<Obstacle> obstacle(Task task, String nodeId);

        /** For the task of any service. */
        boolean meetsConstraints(Task task, String nodeId);
    }

    /** @param temporary the machine is booting, or is making room on its disk */
    public record Obstacle(String text, boolean temporary) {}

    /** @param task with the findings that {@link #holds} and {@link #record} need */
    public record Answer(Task task, DataPlacement placement) {}

    private static final Set<String> KINDS = Set.of(DataRecord.COPIES.kind(), DataSlots.RECORDS.kind(),
            ReportedVolumes.REPORTS.kind(), DataMigration.SLOTS.kind(), DataMigration.COPIES.kind());

    private final View view;
    private final DataPartners partners;

    public DataScheduling(View view) {
        this.view = view;
        this.partners = new DataPartners(view);
    }

    /** Whether data decide where the task runs. */
    public static boolean binds(View view, Task task) {
        return DataUse.of(view, task).binds();
    }

    public Answer place(Task task, Nodes nodes) {
        if (DataMigration.isPending(view)) {
            return new Answer(task, new Wait("the leader is converting the records of local volumes", List.of()));
        }
        DataUse use = DataUse.of(view, task);
        List<DataRecord> records = use.names().stream().map(name -> new DataRecord(view, name)).toList();
        DataClaim.Builder findings = DataClaim.newBuilder().setGeneration(DataAssignment.digest(use, records));
        records.stream().filter(record -> followsWriters(use, record))
                .forEach(record -> record.forget(List.of(use.user())));
        List<LocalData> found = new DataSearch(view, use, nodes, partners).find(records);
        found.forEach(copy -> partners.reserve(use, copy));
        records.forEach(record -> record.join(use, DataAssignment.named(found, record.name())));
        return new Answer(DataClaims.with(task, findings.addAllCopies(found).build()),
                new DataChoice(view, use, records, nodes, partners).decide());
    }

    /** The record still names a slot that once wrote the data. While it only reads them, it looks for their writers as any reader does. */
    private boolean followsWriters(DataUse use, DataRecord record) {
        return !use.written().contains(record.name()) && record.copies().stream()
                .flatMap(copy -> new DataUsers(view, copy).present().stream())
                .anyMatch(writer -> !writer.task().getServiceId().equals(use.task().getServiceId()));
    }

    /** Notes a placement of this round, which the services that share the task's data follow. */
    public void placed(Task task) {
        partners.placed(task);
    }

    /** Whether the records are still those on which the decision about this task of an {@link Answer} rests. */
    public static boolean holds(Tx tx, Task decided) {
        return !binds(tx, decided) || new DataAssignment(tx, decided).holds(DataClaims.of(decided));
    }

    /** Writes the decision into the records. Returns the changed task, with the claim that its node has to check. */
    public static Task record(Tx tx, Task decided, Task changed) {
        return NamedVolumes.anyMounted(changed.getSpec())
                ? new DataAssignment(tx, changed).write(DataClaims.of(decided))
                : changed;
    }

    /** Whether a change of the resource can change an answer of this class. */
    public static boolean dependsOn(Resource resource) {
        return KINDS.contains(resource.getKind());
    }

    /** The ids of the tasks that the orchestrator has to replace (rule 4.9.5). */
    public static List<String> evicted(View view) {
        List<String> ids = new ArrayList<>();
        for (SlotVolumes slot : DataSlots.evicting(view)) {
            ids.addAll(slot.getEvictedTaskIdsList());
        }
        return ids;
    }

    /** Whether the orchestrator has to replace the task, for its data or for a task of a higher priority. */
    public static boolean isEvicted(View view, Task task) {
        return Displacement.isVictim(task) || evicted(view).contains(task.getId());
    }

    /** Whether a command has stopped the task's slot (rule 4.9.14). */
    public static boolean isStopped(View view, Task task) {
        return NamedVolumes.anyMounted(task.getSpec())
                && DataSlots.stored(view, task.getServiceId(), task.getSlot()).getStopped();
    }

    /** Whether each slot has volumes of its own (rule 4.9.13). */
    public static boolean hasIdentities(View view, Service service) {
        return !DataUse.of(view, service, 1).own().isEmpty();
    }

    /** Whether a command has evicted the task while its node was down. */
    public static boolean isGivenUp(View view, Task task) {
        return DataSlots.evicting(view).stream().anyMatch(slot -> slot.getLostTaskIdsList().contains(task.getId()));
    }

    /** Whether the task's node holds it back by a rule that its service has dropped since, or for the former data of others. */
    public static boolean hasStaleClaim(View view, Task task) {
        if (task.getStatus().getErr().isEmpty() || task.getStatus().getStateValue() >= TaskState.RUNNING_VALUE) {
            return false;
        }
        DataClaim claim = DataClaims.of(task);
        if (claim.getExclusive()) {
            DataUse use = DataUse.of(view, task);
            // The claims of releases up to 1.1.0 share nothing.
            return !use.isExclusive() || (task.getStatus().getErr().contains(VolumeWriters.REMEDY)
                    && !claim.getSharedList().containsAll(use.sharedWithContainers(view)));
        }
        boolean superseded = claim.getCopiesList().stream().anyMatch(
                copy -> new DataRecord(view, copy.getName()).present(copy).getGeneration() != copy.getGeneration());
        return (superseded || claim.getStay()) && DataUse.policy(view, task.getServiceId()) == VolumePolicy.DISPOSABLE;
    }

    public static VolumeWriters writers(View view, ServiceSpec spec) {
        return VolumeWriters.of(spec, () -> view.find(Table.CLUSTERS, By.ALL));
    }

    /** For a placed task that lacks its data: such as {@code volume data on node alpha}, with the name from the earlier view. */
    public static Optional<String> missedData(View earlier, View view, Task task) {
        DataUse use = DataUse.of(view, task);
        String nodeId = DataClaims.of(task).getMissedNodeId();
        return nodeId.isEmpty() ? Optional.empty()
                : Optional.of(
                        NamedVolumes.text(use.written().isEmpty() ? use.names() : use.written()) + " on "
                                + DataNodes.name(earlier, nodeId));
    }
}
