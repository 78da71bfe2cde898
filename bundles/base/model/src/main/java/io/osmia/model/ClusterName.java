package io.osmia.model;

import io.osmia.wire.swarmkit.Cluster;

/** The name by which people tell their clusters apart. The cluster object itself is always called "default" (rule 1.8.1). */
public final class ClusterName {

    public static final String LABEL = "osmia.name";

    private ClusterName() {}

    /** Empty if the cluster has none. */
    public static String of(Cluster cluster) {
        return cluster.getSpec().getAnnotations().getLabelsOrDefault(LABEL, "");
    }
}
