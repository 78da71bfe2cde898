package io.osmia.settings;

import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Which of a service's {@link NamedVolumes} are data, for which its tasks wait (rule 4.9.1). */
public enum VolumePolicy {
    /** The default: all but scratch folders, folders on network file systems, and volumes that have had no files. */
    AUTOMATIC,
    /** All of them. */
    STAY,
    /** None of them. */
    DISPOSABLE;

    private static final Pattern SCRATCH = Pattern.compile("/(?:tmp|run|var/(?:run|tmp|cache|log))(?:/.*)?");

    /** Only {@code disposable} has an effect as the label of the cluster. */
    public static VolumePolicy of(ServiceSpec service, Supplier<List<Cluster>> clusters) {
        if (ServiceSettings.VOLUMES.find(service).orElse(null) instanceof String word) {
            return word.equals("stay") ? STAY : DISPOSABLE;
        }
        if (NodeLossPolicy.of(service).equals(NodeLossPolicy.KEEP) || ServiceSettings.BACKUP.isSet(service)) {
            return STAY;
        }
        return clusters.get().stream().anyMatch(cluster -> label(cluster.getSpec()).equals("disposable")) ? DISPOSABLE
                : AUTOMATIC;
    }

    private static String label(ClusterSpec cluster) {
        return cluster.getAnnotations().getLabelsOrDefault(ServiceSettings.VOLUMES.key(), "stay");
    }

    /** Why the API refuses the cluster's label. */
    public static Optional<String> problem(ClusterSpec cluster) {
        return List.of("stay", "disposable").contains(label(cluster)) ? Optional.empty()
                : Optional.of("label osmia.volumes: give stay or disposable");
    }

    /** Whether a volume or folder at this mount can be data. */
    public boolean keeps(Mount mount) {
        return this == STAY || (this == AUTOMATIC && !isScratch(mount.getTarget()));
    }

    /** The mounts to which the service may write data. Volumes of other drivers and of the cluster hold data too. */
    public List<Mount> dataMounts(ServiceSpec spec) {
        return spec.getTask().getContainer().getMountsList().stream()
                .filter(mount -> keeps(mount) && !mount.getReadonly() && !mount.getSource().isEmpty()
                        && (mount.getType() != Mount.Type.BIND || NamedVolumes.outlivesTask(mount, true)))
                .toList();
    }

    /** Whether files at this target are no data by default. A target with dots may lead anywhere. */
    public static boolean isScratch(String target) {
        return SCRATCH.matcher(NamedVolumes.normalized(target)).matches() && !target.contains("/..");
    }
}
