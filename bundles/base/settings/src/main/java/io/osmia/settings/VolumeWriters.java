package io.osmia.settings;

import io.osmia.model.HostPorts;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Placement;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateConfig.UpdateOrder;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The local data of a service to which the cluster adds no second writer by itself (rule 4.9.6).
 *
 * @param names with their templates; none if the service allows several writers
 */
public record VolumeWriters(ServiceSpec spec, List<String> names) {

    /** The end of each message about a second writer. */
    public static final String REMEDY = "if several writers are fine, set the label osmia.volumes.writers=several";

    /** The end of each warning about a second writer that the files have asked for. */
    public static final String CAUTION = "that is fine for shared files, but can corrupt a database";

    /** Asks for the cluster only if the service has such mounts. */
    public static VolumeWriters of(ServiceSpec spec, Supplier<List<Cluster>> clusters) {
        if (!NamedVolumes.anyMounted(spec.getTask()) || areSeveral(spec)) {
            return new VolumeWriters(spec, List.of());
        }
        VolumePolicy policy = VolumePolicy.of(spec, clusters);
        return new VolumeWriters(spec,
                NamedVolumes.names(writable(spec.getTask().getContainer(), true).filter(policy::keeps)));
    }

    public static boolean areSeveral(ServiceSpec spec) {
        return ServiceSettings.VOLUME_WRITERS.of(spec).equals("several");
    }

    /** The data that the container writes, and that another one could write too. */
    public static List<String> written(ContainerSpec container, boolean folders) {
        return NamedVolumes.names(writable(container, folders));
    }

    private static Stream<Mount> writable(ContainerSpec container, boolean folders) {
        return container.getMountsList().stream()
                .filter(mount -> !mount.getReadonly() && NamedVolumes.outlivesTask(mount, folders));
    }

    /** Whether updates and rollbacks stop a task first, whatever their order. Any replica may be alone on its node. */
    public boolean stopsFirst() {
        return !names.isEmpty();
    }

    /** With further names. */
    public VolumeWriters and(List<String> more) {
        return areSeveral(spec) ? this : new VolumeWriters(spec, Stream.concat(names.stream(), more.stream()).toList());
    }

    /** The names that several replicas write. */
    public List<String> sharedByReplicas() {
        long replicas = Autoscale.of(spec).map(Autoscale::max).orElse(spec.getReplicated().getReplicas());
        return names.stream().filter(name -> replicas > 1 && !NamedVolumes.dependsOn(name, ".Task.Slot")).toList();
    }

    /** The line for a service whose order start-first does not apply. */
    public Optional<String> orderNote() {
        return stopsFirst() && !StagingLabels.isBlueGreen(spec)
                && Stream.of(spec.getUpdate(), spec.getRollback())
                        .anyMatch(config -> config.getOrder() == UpdateOrder.START_FIRST)
                                ? Optional.of("a task of " + spec.getAnnotations().getName()
                                        + " stops before its replacement starts, despite"
                                        + " start-first, because it writes " + NamedVolumes.text(names) + "; " + REMEDY)
                                : Optional.empty();
    }

    /** The line for a change after which replicas share their data, and so their node. */
    public Optional<String> sharingNote(VolumeWriters before) {
        return asksForSeveralNodes(spec) || before.sharedByReplicas().containsAll(sharedByReplicas()) ? Optional.empty()
                : Optional.of("the replicas of " + spec.getAnnotations().getName() + " share "
                        + NamedVolumes.text(sharedByReplicas()) + ", so they run on one node; " + CAUTION);
    }

    /** Whether no two replicas can run on one node. */
    public static boolean runsOncePerNode(ServiceSpec spec) {
        Placement placement = spec.getTask().getPlacement();
        return placement.getMaxReplicas() == 1 || !HostPorts.of(spec.getEndpoint()).isEmpty()
                || placement.getConstraintsList().stream().map(constraint -> constraint.replace(" ", ""))
                        .anyMatch(("affinity:service!=" + spec.getAnnotations().getName())::equals);
    }

    /** Whether the replicas cannot all run on one node, so that each node gets a copy of their volumes. */
    public static boolean asksForSeveralNodes(ServiceSpec spec) {
        return spec.getTask().getPlacement().getMaxReplicas() > 0 || runsOncePerNode(spec);
    }
}
