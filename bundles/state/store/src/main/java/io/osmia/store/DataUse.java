package io.osmia.store;

import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.VolumePolicy;
import io.osmia.settings.VolumeWriters;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ReplicatedJob;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The local data of a task (rule 4.9.1). Folders only count with the policy stay.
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
        VolumePolicy policy = SlotHomes.policy(view, service.getId());
        ServiceSpec spec = service.getSpec();
        List<Mount> mounts = policy == VolumePolicy.DISPOSABLE || spec.hasGlobal() || spec.hasGlobalJob() ? List.of()
                : NamedVolumes.mounts(task, policy == VolumePolicy.STAY);
        return new DataUse(task, spec, policy, NamedVolumes.names(mounts.stream()),
                NamedVolumes.names(mounts.stream().filter(mount -> !mount.getReadonly())));
    }

    /** Of the task that the slot would get now. */
    public static DataUse of(View view, Service service, long slot) {
        return of(view,
                Task.newBuilder().setServiceId(service.getId()).setSlot(slot).setSpec(service.getSpec().getTask())
                        .setServiceAnnotations(service.getSpec().getAnnotations()).build());
    }

    public static VolumeWriters writers(View view, ServiceSpec spec) {
        return VolumeWriters.of(spec, () -> view.find(Table.CLUSTERS, By.ALL));
    }

    /** The tasks of the node that mount one of the names under any policy, including the ended ones. */
    public static Stream<Task> tasks(View view, String nodeId, Collection<String> names) {
        return nodeId.isEmpty() ? Stream.empty()
                : view.find(Table.TASKS, By.node(nodeId)).stream().filter(task -> NamedVolumes
                        .anyMounted(task.getSpec())
                        && !Collections.disjoint(names, NamedVolumes.names(NamedVolumes.mounts(task, true).stream())));
    }

    /** Whether data decide where the task runs. */
    public boolean binds() {
        return !names.isEmpty();
    }

    public boolean stays() {
        return policy == VolumePolicy.STAY;
    }

    /** Whether {@link SlotHomes} has the task's slot. Readers and jobs look for their data each time. */
    public boolean hasHome() {
        return service.hasReplicated() && !written.isEmpty();
    }

    /** Whether the service has several tasks at once, and so asks for several nodes. Under Compose all replicas share their data. */
    public boolean spreads() {
        if (stays() && ServiceSettings.COMPOSE.isSet(service) && task.getSpec().getPlacement().getMaxReplicas() == 0) {
            return false;
        }
        ReplicatedJob job = service.getReplicatedJob();
        return service.getReplicated().getReplicas() > 1
                || (job.getTotalCompletions() > 1 && job.getMaxConcurrent() != 1);
    }

    public boolean isExclusive() {
        return policy != VolumePolicy.DISPOSABLE && !VolumeWriters.areSeveral(service);
    }
}
