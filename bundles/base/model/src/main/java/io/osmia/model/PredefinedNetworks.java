package io.osmia.model;

import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Optional;

/**
 * The networks {@code host} and {@code bridge}, which every machine has by itself (rule 5.6.11). They are not stored and have no
 * addresses; the id of each is its name.
 */
public final class PredefinedNetworks {

    public static final String HOST = "host";
    public static final String BRIDGE = "bridge";
    public static final String LABEL = "com.docker.swarm.predefined";

    private PredefinedNetworks() {}

    public static boolean is(String networkId) {
        return networkId.equals(HOST) || networkId.equals(BRIDGE);
    }

    public static Optional<Network> get(String networkId) {
        if (!is(networkId)) {
            return Optional.empty();
        }
        Network.Builder network = Network.newBuilder().setId(networkId);
        network.getMetaBuilder();
        network.getSpecBuilder().getAnnotationsBuilder().setName(networkId).putLabels(LABEL, "true");
        network.getSpecBuilder().getDriverConfigBuilder().setName(networkId);
        network.getDriverStateBuilder().setName(networkId);
        network.getIpamBuilder().getDriverBuilder();
        return Optional.of(network.build());
    }

    /** The attachments of a task to networks that are not predefined, in their order. */
    public static List<NetworkAttachment> overlays(Task task) {
        return task.getNetworksCount() == 0 // Avoids a stream in the usual case, because the scheduler calls this for each task.
                ? List.of()
                : task.getNetworksList().stream().filter(attachment -> !is(attachment.getNetwork().getId())).toList();
    }

    /** The predefined network of a task that has no other network; empty for all other tasks. */
    public static String only(Task task) {
        String id = task.getNetworksCount() == 1 ? task.getNetworks(0).getNetwork().getId() : "";
        return is(id) ? id : "";
    }
}
