package io.osmia.docker.api;

import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkSpec;
import java.util.Set;

/**
 * Networks that a client has made with the driver {@code bridge}, or with none. They are attachable overlay networks, and are
 * shown as they were made, since tools replace a network that differs.
 */
final class BridgeNetworks {

    private static final String DRIVER = "bridge";

    /** Marks such a network. The value is the member {@code Attachable} of the request. */
    private static final String LABEL = "osmia.bridge.attachable";

    private BridgeNetworks() {}

    static void convert(NetworkSpec.Builder spec) {
        if (Set.of("", DRIVER).contains(spec.getDriverConfig().getName())) {
            spec.getAnnotationsBuilder().putLabels(LABEL, Boolean.toString(spec.getAttachable()));
            spec.setAttachable(true).getDriverConfigBuilder().setName(NetworkRoutes.OVERLAY);
        }
    }

    static Network asMade(Network network) {
        NetworkSpec spec = network.getSpec();
        if (!spec.getAnnotations().containsLabels(LABEL)) {
            return network;
        }
        Network.Builder shown = network.toBuilder().setDriverState(spec.getDriverConfig().toBuilder().setName(DRIVER));
        shown.getSpecBuilder().setAttachable(Boolean.parseBoolean(spec.getAnnotations().getLabelsOrThrow(LABEL)))
                .getAnnotationsBuilder().removeLabels(LABEL);
        if (spec.getIpam().getConfigsCount() > 0) {
            shown.setIpam(spec.getIpam());
        }
        return shown.build();
    }
}
