package io.osmia.volumerecords;

import io.osmia.model.DataClaims;
import io.osmia.model.Displacement;
import io.osmia.model.VolumeWait;
import io.osmia.settings.MinRunning;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.VolumePolicy;
import io.osmia.settings.VolumeWriters;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.DataClaim;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/** The questions of the control loops about the local data of a task (rule 4.9). */
public final class DataScheduling {

    private static final Set<String> KINDS = Set.of(DataRecord.COPIES.kind(), DataSlots.RECORDS.kind(),
            ReportedVolumes.REPORTS.kind());

    private DataScheduling() {}

    /** Whether volumes or folders have a say in where the task runs. */
    public static boolean binds(View view, Task task) {
        DataUse use = DataUse.of(view, task);
        return use.binds() || !use.scratch().isEmpty() || ImageVolumes.any(view, task);
    }

    /** Whether the successor of a placed task would return to its node. A folder that no task writes does not cause that. */
    public static boolean returns(View view, Task task) {
        DataUse use = DataUse.of(view, task);
        return !use.scratch().isEmpty() || !ImageVolumes.of(view, task).isEmpty()
                || use.names().stream().anyMatch(name -> use.stays() || use.written().contains(name)
                        || !NamedVolumes.isFolder(name) || !new DataRecord(view, name).copies().isEmpty());
    }

    /** Whether a change of the resource can change an answer of this class. */
    public static boolean dependsOn(Resource resource) {
        return KINDS.contains(resource.getKind());
    }

    /** The ids of the tasks that the orchestrator has to replace (rule 4.9.5). */
    public static List<String> evicted(View view) {
        return DataSlots.evicting(view).stream().flatMap(slot -> slot.getEvictedTaskIdsList().stream()).toList();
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

    /** Whether a backup has paused the task (rule 4.9.22). */
    public static boolean isPaused(View view, Task task) {
        return NamedVolumes.anyMounted(task.getSpec())
                && DataSlots.operations(view, List.of(task.getNodeId()), NamedVolumes.written(task)).stream()
                        .anyMatch(slot -> slot.getOperation().getPaused());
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
            // A claim that shares less than the spec does now can keep its task waiting.
            return !use.isExclusive() || (VolumeWait.is(task.getStatus())
                    && !claim.getSharedList().containsAll(use.sharedWithContainers(view)));
        }
        boolean superseded = claim.getCopiesList().stream().map(Copy::new).anyMatch(
                copy -> new DataRecord(view, copy.name()).present(copy).generation() != copy.generation());
        return (superseded || claim.getStay()) && DataUse.policy(view, task.getServiceId()) == VolumePolicy.DISPOSABLE;
    }

    /** With the volumes of its image that have files. */
    public static VolumeWriters writers(View view, ServiceSpec spec) {
        Supplier<List<Cluster>> clusters = () -> view.find(Table.CLUSTERS, By.ALL);
        VolumeWriters mounted = VolumeWriters.of(spec, clusters);
        List<String> ofImage = ImageVolumes.of(view, spec.getAnnotations().getName()).stream()
                .filter(found -> found.hasDataOf(spec.getTask()))
                .map(found -> found.volume().template())
                .distinct().toList();
        return ofImage.isEmpty() || VolumePolicy.of(spec, clusters) == VolumePolicy.DISPOSABLE ? mounted
                : mounted.and(ofImage);
    }

    /** The tasks that a drain keeps running while it moves this one. The order start-first implies none for a task that cannot move. */
    public static OptionalLong minRunning(View view, ServiceSpec spec, Task task) {
        OptionalLong least = MinRunning.of(spec);
        return least.isPresent() && !ServiceSettings.MIN_RUNNING.isSet(spec)
                && DataUse.of(view, task).waitsForItsNode(view)
                        ? OptionalLong.empty()
                        : least;
    }

    /** The data that a placed task lacks, such as {@code volume data on node alpha}. The node's name is from the earlier view. */
    public static Optional<String> missedData(View earlier, View view, Task task) {
        DataUse use = DataUse.of(view, task);
        String nodeId = DataClaims.of(task).getMissedNodeId();
        return nodeId.isEmpty() ? Optional.empty()
                : Optional.of(
                        NamedVolumes.text(use.written().isEmpty() ? use.names() : use.written()) + " on "
                                + DataNodes.name(earlier, nodeId));
    }
}
