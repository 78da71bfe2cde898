package io.osmia.shell.internal.command;

import io.osmia.model.Subnet;
import io.osmia.wire.swarmkit.IPAMOptions;
import io.osmia.wire.swarmkit.ListNetworksRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Texts about networks that several commands share. */
public final class NetworkTexts {

    private NetworkTexts() {}

    /** Names of networks by their ids; empty with {@code --no-resolve}. */
    public static Map<String, String> names(NodeConnection session) {
        Map<String, String> names = new TreeMap<>();
        if (session.showsNames()) {
            session.control().listNetworks(ListNetworksRequest.getDefaultInstance()).getNetworksList()
                    .forEach(network -> names.put(network.getId(), network.getSpec().getAnnotations().getName()));
        }
        return names;
    }

    /** The allocated value; that of the spec until the network is allocated. */
    public static String driver(Network network) {
        return network.hasDriverState()
                ? network.getDriverState().getName()
                : network.getSpec().getDriverConfig().getName();
    }

    /** The allocated value; that of the spec until the network is allocated. */
    public static IPAMOptions ipam(Network network) {
        return network.hasIpam() ? network.getIpam() : network.getSpec().getIpam();
    }

    public static boolean isIn(String networkId, Service service) {
        return !virtualAddress(networkId, service).isEmpty()
                || configs(networkId, service.getSpec().getTask().getNetworksList()).findAny().isPresent();
    }

    public static boolean isIn(String networkId, Task task) {
        return !address(networkId, task).isEmpty()
                || configs(networkId, task.getSpec().getNetworksList()).findAny().isPresent();
    }

    /** The service's virtual address in the network; empty if it has none. */
    public static String virtualAddress(String networkId, Service service) {
        return service.getEndpoint().getVirtualIpsList().stream()
                .filter(virtual -> virtual.getNetworkId().equals(networkId))
                .map(virtual -> Subnet.withoutBits(virtual.getAddr()))
                .findFirst()
                .orElse("");
    }

    /** The task's addresses in the network; empty until they are allocated. */
    public static String address(String networkId, Task task) {
        return task.getNetworksList().stream()
                .filter(attachment -> attachment.getNetwork().getId().equals(networkId))
                .map(NetworkTexts::addresses)
                .findFirst()
                .orElse("");
    }

    public static String addresses(NetworkAttachment attachment) {
        return String.join(", ", attachment.getAddressesList().stream().map(Subnet::withoutBits).toList());
    }

    /** The aliases of the service in the network. */
    public static List<String> aliases(String networkId, Service service) {
        return configs(networkId, service.getSpec().getTask().getNetworksList())
                .flatMap(config -> config.getAliasesList().stream())
                .toList();
    }

    private static Stream<NetworkAttachmentConfig> configs(String networkId, List<NetworkAttachmentConfig> configs) {
        return configs.stream().filter(config -> config.getTarget().equals(networkId));
    }
}
