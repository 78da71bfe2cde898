package io.osmia.settings;

import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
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

    /**
     * The warning for a change after which a service can start without its data.
     *
     * @param before the default instance for a new service
     */
    public static Optional<String> advice(ServiceSpec before, ServiceSpec after, Supplier<List<Cluster>> clusters) {
        return advice(_ -> before, List.of(after), clusters);
    }

    /**
     * One warning for all services of a deployment.
     *
     * @param before the stored spec for a service's name, or the default instance
     */
    public static Optional<String> advice(Function<String, ServiceSpec> before, List<ServiceSpec> after,
            Supplier<List<Cluster>> clusters) {
        List<String> names = after.stream().filter(spec -> risksData(spec, clusters))
                .map(spec -> spec.getAnnotations().getName())
                .filter(name -> !risksData(before.apply(name), clusters)).toList();
        return names.isEmpty() ? Optional.empty()
                : Optional.of("a task of " + String.join(", ", names) + " starts elsewhere with empty volumes when its"
                        + " node is down or drained; choose the label osmia.volumes=stay or osmia.volumes=disposable");
    }

    private static boolean risksData(ServiceSpec service, Supplier<List<Cluster>> clusters) {
        return service.hasReplicated() && NamedVolumes.anyWritten(service.getTask(), false)
                && of(service, clusters) == UNSTATED;
    }
}
