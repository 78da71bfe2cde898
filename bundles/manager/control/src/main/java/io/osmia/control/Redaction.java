package io.osmia.control;

import io.osmia.transport.Caller;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Secret;
import java.util.List;
import java.util.function.UnaryOperator;

/** Removes keys and secret data from objects before they are sent to callers. */
public final class Redaction {

    private static final String DEFAULT_POOL = "10.0.0.0/8";
    private static final int DEFAULT_SUBNET_SIZE = 24;
    private static final int DEFAULT_VXLAN_PORT = 4789;

    private Redaction() {}

    /** Copies only the fields of rule 1.8.3, so that a key added by a later version is not exposed. */
    public static Cluster cluster(Cluster cluster) {
        Cluster.Builder shown = Cluster.newBuilder()
                .setId(cluster.getId())
                .setMeta(cluster.getMeta())
                .setSpec(cluster.getSpec())
                .setRootCa(cluster.getRootCa())
                .putAllBlacklistedCertificates(cluster.getBlacklistedCertificatesMap())
                .setVXLANUDPPort(vxlanPort(cluster.getVXLANUDPPort()));
        shown.getSpecBuilder().getCaConfigBuilder().clearSigningCaCert().clearSigningCaKey();
        shown.getRootCaBuilder().clearCaKey();
        if (cluster.getRootCa().hasRootRotation()) {
            shown.getRootCaBuilder().getRootRotationBuilder().clearCaKey();
        }
        return addressPool(shown, cluster).build();
    }

    /** For viewers and watches: a join token would give further access. */
    public static Cluster clusterWithoutTokens(Cluster cluster) {
        Cluster.Builder shown = cluster(cluster).toBuilder();
        shown.getRootCaBuilder().clearJoinTokens();
        return shown.build();
    }

    private static Cluster.Builder addressPool(Cluster.Builder shown, Cluster cluster) {
        return shown
                .addAllDefaultAddressPool(
                        cluster.getDefaultAddressPoolCount() == 0 ? List.of(DEFAULT_POOL)
                                : cluster.getDefaultAddressPoolList())
                .setSubnetSize(cluster.getSubnetSize() == 0 ? DEFAULT_SUBNET_SIZE : cluster.getSubnetSize());
    }

    /** The stored VXLAN port, or the default. */
    public static int vxlanPort(int stored) {
        return stored == 0 ? DEFAULT_VXLAN_PORT : stored;
    }

    /** The redaction of responses for the caller of the current call (rule 1.7.8). */
    public static <T> UnaryOperator<T> forCaller() {
        if (!Caller.isViewer()) {
            return UnaryOperator.identity();
        }
        return (Caller.current().isTask() ? ViewerRedaction.PROXY : ViewerRedaction.VIEWER)::of;
    }

    /** Rule 1.7.3. */
    public static Secret secret(Secret secret) {
        Secret.Builder shown = secret.toBuilder();
        shown.getSpecBuilder().clearData();
        return shown.build();
    }
}
