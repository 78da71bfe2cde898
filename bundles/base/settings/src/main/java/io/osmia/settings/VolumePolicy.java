package io.osmia.settings;

import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** What a task does when the node with its {@link NamedVolumes} cannot take it (rule 4.9.3). */
public enum VolumePolicy {
    /** It runs elsewhere without its data, which is a problem. */
    UNSTATED,
    STAY,
    /** The volumes do not affect its placement. */
    DISPOSABLE;

    public static VolumePolicy of(ServiceSpec service, Supplier<List<Cluster>> clusters) {
        return ServiceSettings.VOLUMES.find(service).map(VolumePolicy::parse)
                .orElseGet(() -> NodeLossPolicy.of(service).equals(NodeLossPolicy.KEEP)
                        || ServiceSettings.BACKUP.isSet(service) ? STAY
                                : clusters.get().stream().map(Cluster::getSpec).map(VolumePolicy::of).findFirst()
                                        .orElse(UNSTATED));
    }

    public static VolumePolicy of(ClusterSpec cluster) {
        return parse(cluster.getAnnotations().getLabelsOrDefault(ServiceSettings.VOLUMES.key(), ""));
    }

    private static VolumePolicy parse(String word) {
        return switch (word) {
            case "stay" -> STAY;
            case "disposable" -> DISPOSABLE;
            default -> UNSTATED;
        };
    }

    /** Why the API refuses the cluster's label. */
    public static Optional<String> problem(ClusterSpec cluster) {
        return cluster.getAnnotations().containsLabels(ServiceSettings.VOLUMES.key()) && of(cluster) == UNSTATED
                ? Optional.of("label osmia.volumes: give stay or disposable")
                : Optional.empty();
    }

    /** The line for the creator of a service that could lose its data. */
    public static Optional<String> advice(ServiceSpec service, Supplier<List<Cluster>> clusters) {
        return advice(List.of(service), clusters);
    }

    /** One line for all new services of a deployment. */
    public static Optional<String> advice(List<ServiceSpec> services, Supplier<List<Cluster>> clusters) {
        List<String> names = services.stream()
                .filter(spec -> spec.hasReplicated() && NamedVolumes.anyWritten(spec.getTask(), false)
                        && of(spec, clusters) == UNSTATED)
                .map(spec -> spec.getAnnotations().getName()).toList();
        return names.isEmpty() ? Optional.empty()
                : Optional.of("a task of " + String.join(", ", names) + " starts elsewhere with empty volumes when its"
                        + " node is down or drained; choose the label osmia.volumes=stay or osmia.volumes=disposable");
    }
}
