package io.osmia.volumerecords;

import io.osmia.model.DataClaims;
import io.osmia.model.Ownership;
import io.osmia.model.TaskFacts;
import io.osmia.settings.DataSharing;
import io.osmia.settings.ImageVolume;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.VolumePolicy;
import io.osmia.settings.VolumeWriters;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.LeftFiles;
import io.osmia.wire.osmia.LocalData.Content;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ReplicatedJob;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The local data of a task (rule 4.9.1).
 *
 * @param names all that it mounts, sorted
 * @param written those that it may write
 */
public record DataUse(Task task, ServiceSpec service, VolumePolicy policy, List<String> names, List<String> written) {

    /** The data of a removed service count as disposable. */
    public static DataUse of(View view, Task task) {
        if (!NamedVolumes.anyMounted(task.getSpec())
                || !(view.get(Table.SERVICES, task.getServiceId()) instanceof Service service)) {
            return new DataUse(task, ServiceSpec.getDefaultInstance(), VolumePolicy.DISPOSABLE, List.of(), List.of());
        }
        VolumePolicy policy = policy(view, service.getId());
        ServiceSpec spec = service.getSpec();
        List<Mount> mounts = spec.hasGlobal() || spec.hasGlobalJob() ? List.of()
                : NamedVolumes.mounts(task, true).stream().filter(policy::keeps)
                        .filter(mount -> policy == VolumePolicy.STAY || !isRemote(view, mount.getSource())).toList();
        List<String> written = NamedVolumes.names(mounts.stream().filter(mount -> !mount.getReadonly()));
        // Beside other data, the volumes of the image are data too, once the slot's record lists them.
        List<String> ofImage = written.isEmpty() || !spec.hasReplicated() ? List.of()
                : DataSlots.RECORDS.get(view, DataSlots.key(service.getId(), task.getSlot())).getVolumesList().stream()
                        .filter(ImageVolume::is).toList();
        return new DataUse(task, spec, policy, union(NamedVolumes.names(mounts.stream()), ofImage),
                union(written, ofImage));
    }

    private static List<String> union(List<String> names, List<String> more) {
        return more.isEmpty() ? names : Stream.concat(names.stream(), more.stream()).distinct().sorted().toList();
    }

    /** Whether a node has found the folder on a network file system, and none has it on its own disk. */
    static boolean isRemote(View view, String source) {
        if (!NamedVolumes.isFolder(source)) {
            return false;
        }
        List<Content> reported =
                new DataRecord(view, NamedVolumes.normalized(source)).copies().stream().map(Copy::content).toList();
        return reported.contains(Content.REMOTE) && !reported.contains(Content.FILLED);
    }

    /** The local data of the task that the slot would get now. */
    public static DataUse of(View view, Service service, long slot) {
        return of(view, sampleTask(service, slot));
    }

    /** A task as the slot would get it now. */
    public static Task sampleTask(Service service, long slot) {
        return Task.newBuilder().setServiceId(service.getId()).setSlot(slot).setSpec(service.getSpec().getTask())
                .setServiceAnnotations(service.getSpec().getAnnotations()).build();
    }

    /** The service's policy; DISPOSABLE if it is removed. */
    public static VolumePolicy policy(View view, String serviceId) {
        return view.get(Table.SERVICES, serviceId) instanceof Service service
                ? VolumePolicy.of(service.getSpec(), () -> view.find(Table.CLUSTERS, By.ALL))
                : VolumePolicy.DISPOSABLE;
    }

    /** Whether data decide where the task runs. */
    public boolean binds() {
        return !names.isEmpty();
    }

    public boolean stays() {
        return policy == VolumePolicy.STAY;
    }

    /** Whether the task counts the copy as data. */
    public boolean keeps(View view, Copy copy) {
        return stays() || (!DataNodes.isStock(view, copy.nodeId()) && (copy.content() != Content.EMPTY
                || DataNodes.tasksMounting(view, copy.nodeId(), List.of(copy.name()))
                        .anyMatch(other -> mayFill(view, other))));
    }

    /** Whether the task has ended with files, or is stopping and will report that. */
    private static boolean mayFill(View view, Task task) {
        return LeftFiles.is(task.getStatus())
                || (!TaskFacts.isWanted(task) && task.getStatus().getState() == TaskState.RUNNING
                        && !DataNodes.isDown(view, task.getNodeId()));
    }

    /** Whether the task has started on empty data, and has begun to fill them. */
    public boolean initializes(View view) {
        return task.getStatus().getState() == TaskState.STARTING && DataClaims.of(task).getInitializes()
                && DataClaims.of(task).getCopiesList().stream()
                        .filter(claimed -> written.contains(claimed.getName())
                                && claimed.getContent() != Content.FILLED)
                        .flatMap(claimed -> new DataRecord(view, claimed.getName()).on(task.getNodeId()).stream())
                        .anyMatch(copy -> copy.content() == Content.FILLED);
    }

    /** Whether the task starts on its homes or not at all. */
    public boolean isPinned(View view) {
        return stays() || homes(view).stream().anyMatch(home -> keeps(view, home));
    }

    /** Whether a successor of the placed task would wait for its node, also if it only reads the data of others. */
    boolean waitsForItsNode(View view) {
        if (!binds() || isPinned(view)) {
            return binds();
        }
        return !spreads() && names.stream().flatMap(name -> new DataRecord(view, name).on(task.getNodeId()).stream())
                .anyMatch(copy -> !copy.slots().isEmpty() && keeps(view, copy));
    }

    /** The volumes and folders that the task writes, and that are not its data. */
    public List<String> scratch() {
        return policy == VolumePolicy.AUTOMATIC && !service.hasGlobal() && !service.hasGlobalJob()
                ? NamedVolumes.written(task).stream().filter(name -> !written.contains(name)).toList()
                : List.of();
    }

    /** Whether the records list the task's slot. Readers and parallel jobs look for their data each time. */
    public boolean isRecorded() {
        return !written.isEmpty() && (service.hasReplicated() || !spreads());
    }

    /** The number of the slot. All tasks of a job count as its slot 0. */
    public long number() {
        return service.hasReplicated() ? task.getSlot() : 0;
    }

    /** The slot's name in the records. */
    public String slotName() {
        return service.getAnnotations().getName() + "." + number();
    }

    public SlotVolumes slot(View view) {
        return DataSlots.stored(view, task.getServiceId(), number());
    }

    /** Whether the slot has had a task with these data. Those of a removed service of the same name do not count. */
    public boolean hasUsed(View view, String name) {
        return slot(view).getVolumesList().contains(name);
    }

    /** The copies that the slot writes; those on working nodes first. */
    public List<Copy> homes(View view) {
        return written.stream().flatMap(name -> new DataRecord(view, name).homeOf(slotName()).stream())
                .sorted(Comparator.comparing(copy -> DataNodes.isDown(view, copy.nodeId()))).toList();
    }

    /** The copies from which the slot has diverged, if they are data. */
    public List<Copy> conflicts(View view) {
        return written.stream().flatMap(name -> new DataRecord(view, name).conflictsOf(slotName()).stream())
                .filter(copy -> keeps(view, copy)).toList();
    }

    /** The node on which a deployment has found the service's bind mounts, until the slot has had a task or a release. */
    Optional<String> firstNode(View view) {
        return ServiceSettings.FIRST_NODE.find(service).filter(node -> view.get(Table.NODES, node) != null
                && slot(view).getVolumesCount() == 0 && !slot(view).getReleased());
    }

    /** Whether all replicas have to see the same files. */
    boolean replicasShare() {
        return !VolumeWriters.asksForSeveralNodes(service);
    }

    /** Whether the slot's data can be moved, saved and restored. */
    public boolean hasHome() {
        return service.hasReplicated() && !written.isEmpty();
    }

    /** Whether the service has several tasks at once, and asks for several nodes. */
    public boolean spreads() {
        return hasReplicas() && !replicasShare();
    }

    boolean hasReplicas() {
        ReplicatedJob job = service.getReplicatedJob();
        return service.getReplicated().getReplicas() > 1
                || (job.getTotalCompletions() > 1 && job.getMaxConcurrent() != 1);
    }

    DataSharing sharing(View view) {
        List<Config> configs = ServiceSettings.COMPOSE.isSet(service)
                ? view.find(Table.CONFIGS, new By.Stack(Ownership.stack(service.getAnnotations())))
                : List.of();
        return DataSharing.of(service, NamedVolumes.mounts(task, true), configs.stream().map(Config::getSpec).toList());
    }

    /** The data that containers of other Compose projects may write beside the task (rule 4.9.7). */
    List<String> sharedWithContainers(View view) {
        return ServiceSettings.COMPOSE.isSet(service) ? sharing(view).names() : List.of();
    }

    public boolean isExclusive() {
        return policy != VolumePolicy.DISPOSABLE && !VolumeWriters.areSeveral(service);
    }

    /** Those of the written names that have the slot's number. They make the slot an identity (rule 4.9.13). */
    public List<String> own() {
        List<Mount> perSlot = task.getSpec().getContainer().getMountsList().stream()
                .filter(mount -> NamedVolumes.isPerSlot(mount, true) && policy.keeps(mount)).toList();
        if (!hasHome() || perSlot.isEmpty()) {
            return List.of();
        }
        Task.Builder reduced = task.toBuilder();
        reduced.getSpecBuilder().getContainerBuilder().clearMounts().addAllMounts(perSlot);
        return union(NamedVolumes.written(reduced.build()), written.stream().filter(ImageVolume::is).toList());
    }

    /** Whether the slot is one of several with volumes of their own, such as a member of a replicated database. */
    public boolean isMember() {
        return service.getReplicated().getReplicas() > 1 && !own().isEmpty();
    }
}
