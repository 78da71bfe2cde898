package io.osmia.model;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The networks of tasks in Docker's JSON, from the copies in the tasks, which a worker has too. */
public final class TaskNetworksJson {

    private TaskNetworksJson() {}

    /** {@code NetworkSettings.Networks} of the task's container. */
    public static JsonObject endpoints(Task task) {
        JsonObject endpoints = new JsonObject();
        for (NetworkAttachment attachment : PredefinedNetworks.overlays(task)) {
            JsonObject endpoint = new JsonObject();
            endpoint.addProperty("NetworkID", attachment.getNetwork().getId());
            endpoint.addProperty("EndpointID", task.getId());
            List.of("Gateway", "MacAddress", "GlobalIPv6Address", "IPv6Gateway")
                    .forEach(key -> endpoint.addProperty(key, ""));
            endpoint.addProperty("GlobalIPv6PrefixLen", 0);
            JsonArray aliases = new JsonArray();
            attachment.getAliasesList().forEach(aliases::add);
            endpoint.add("Aliases", aliases);
            attachment.getAddressesList().stream().findFirst().ifPresent(address -> {
                endpoint.addProperty("IPAddress", Subnet.withoutBits(address));
                endpoint.addProperty("IPPrefixLen", Integer.parseInt(address.substring(address.indexOf('/') + 1)));
                if (!ContainerTasks.is(task) || hasFixedAddress(task, attachment.getNetwork())) {
                    endpoint.add("IPAMConfig", object(Map.of("IPv4Address", Subnet.withoutBits(address))));
                }
            });
            endpoints.add(attachment.getNetwork().getSpec().getAnnotations().getName(), endpoint);
        }
        return endpoints;
    }

    /** Tools that make a container anew ask for its {@code IPAMConfig} again. */
    private static boolean hasFixedAddress(Task task, Network network) {
        return task.getSpec().getNetworksList().stream()
                .anyMatch(config -> config.getTarget().equals(network.getId()) && config.getAddressesCount() > 0);
    }

    /** The networks of these tasks, each once, as {@code GET /networks} has them. */
    public static List<JsonObject> networks(List<Task> tasks) {
        Map<String, Network> networks = new TreeMap<>();
        tasks.stream().flatMap(task -> PredefinedNetworks.overlays(task).stream())
                .forEach(attachment -> networks.put(attachment.getNetwork().getId(), attachment.getNetwork()));
        return networks.values().stream().map(TaskNetworksJson::network).toList();
    }

    private static JsonObject network(Network network) {
        JsonObject json = object(Map.of(
                "Id", network.getId(),
                "Name", network.getSpec().getAnnotations().getName(),
                "Created", Times.of(network.getMeta().getCreatedAt()).toString(),
                "Scope", "swarm",
                "Driver", "overlay"));
        json.addProperty("Internal", network.getSpec().getInternal());
        json.addProperty("Attachable", network.getSpec().getAttachable());
        json.addProperty("Ingress", network.getSpec().getIngress());
        json.add("Labels", object(network.getSpec().getAnnotations().getLabelsMap()));
        json.add("Options", object(network.getDriverState().getOptionsMap()));
        JsonArray subnets = new JsonArray();
        network.getIpam().getConfigsList()
                .forEach(ipam -> subnets.add(object(Map.of("Subnet", ipam.getSubnet(), "Gateway", ipam.getGateway()))));
        JsonObject ipam = object(Map.of("Driver", "default"));
        ipam.add("Config", subnets);
        json.add("IPAM", ipam);
        return json;
    }

    private static JsonObject object(Map<String, String> members) {
        JsonObject object = new JsonObject();
        new TreeMap<>(members).forEach(object::addProperty);
        return object;
    }
}
