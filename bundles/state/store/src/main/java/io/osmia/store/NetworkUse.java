package io.osmia.store;

import io.osmia.model.PredefinedNetworks;
import io.osmia.settings.RouteLabels;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.VxlanIds;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Optional;

/** The networks that services need. */
public final class NetworkUse {

    /** Option of the driver: whether packets between nodes are encrypted. */
    public static final String ENCRYPTED = "encrypted";

    /** Option of the driver: the largest packet size, in bytes. */
    public static final String MTU = "com.docker.network.driver.mtu";

    /** Option of the driver as it is allocated: the number of the network's VXLAN. */
    public static final String VNI = VxlanIds.OPTION;

    private static final String INGRESS = "ingress";
    private static final String INTERNAL = "com.docker.swarm.internal";

    private NetworkUse() {}

    /** The networks that a spec names: those of the tasks, or the deprecated ones of the service if there are none. */
    @SuppressWarnings("deprecation")
    public static List<NetworkAttachmentConfig> named(ServiceSpec spec) {
        List<NetworkAttachmentConfig> ofTasks = spec.getTask().getNetworksList();
        return ofTasks.isEmpty() ? spec.getNetworksList() : ofTasks;
    }

    /** The named networks without the predefined ones. */
    public static List<NetworkAttachmentConfig> overlays(ServiceSpec spec) {
        return named(spec).stream().filter(network -> !PredefinedNetworks.is(network.getTarget())).toList();
    }

    /** Whether the service publishes a port on every node or has routes, for which the ingress network is needed. */
    public static boolean publishes(ServiceSpec spec) {
        return RouteLabels.needIngress(spec.getAnnotations()) || spec.getEndpoint().getPortsList().stream()
                .anyMatch(port -> port.getPublishMode() == PublishMode.INGRESS);
    }

    /** Whether published ports go through this network (rule 1.6.2). */
    public static boolean isIngress(Network network) {
        var annotations = network.getSpec().getAnnotations();
        return network.getSpec().getIngress()
                || (annotations.getName().equals(INGRESS) && annotations.containsLabels(INTERNAL));
    }

    /** Whether packets between nodes are encrypted; any value says so, as with Docker. */
    public static boolean isEncrypted(Network network) {
        return network.getSpec().getDriverConfig().containsOptions(ENCRYPTED);
    }

    /** Whether the cluster's setting sends every network through WireGuard, whatever its options (rule 5.13). */
    public static boolean asksForWireGuard(ClusterSpec spec) {
        return spec.getAnnotations().getLabelsOrDefault(NetworkLabels.WIREGUARD, "").equals("true");
    }

    public static Optional<Network> ingress(View view) {
        return view.find(Table.NETWORKS, By.ALL).stream().filter(NetworkUse::isIngress).findFirst();
    }
}
