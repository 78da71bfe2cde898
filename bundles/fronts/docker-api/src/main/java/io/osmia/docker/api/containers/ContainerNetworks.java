package io.osmia.docker.api.containers;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.BoolValue;
import io.osmia.client.OsmiaClient;
import io.osmia.docker.api.routing.Request;
import io.osmia.http.HttpException;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.engine.RequestedNetworks;
import io.osmia.wire.osmia.ChangeNetworkRequest;
import io.osmia.wire.osmia.Container;
import io.osmia.wire.osmia.CreateContainerRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Containers as members of the cluster's networks. */
public final class ContainerNetworks {

    private static final String BRIDGE = "bridge";

    /** Podman's further modes; a network of the cluster with such a name comes first. */
    private static final Pattern PODMAN_MODE = Pattern.compile("private|(slirp4netns|pasta)(:.*)?");

    private ContainerNetworks() {}

    /**
     * Moves the networks of the cluster from the body of a new container to the request for the leader. The body then says
     * whether the container needs its engine's bridge too, as it does for published ports.
     */
    static void take(Request request, JsonObject body, CreateContainerRequest.Builder wanted) throws HttpException {
        Map<String, JsonElement> endpoints = RequestedNetworks.of(body);
        List<String> modes = new ArrayList<>();
        for (String name : endpoints.keySet()) {
            if (RequestedNetworks.isEngineMode(name) || (PODMAN_MODE.matcher(name).matches()
                    && request.client().linearizable().networks().find(name).isEmpty())) {
                modes.add(name);
            }
        }
        if (modes.size() == endpoints.size()) {
            return;
        }
        modes.stream().filter(mode -> !List.of("", "default", BRIDGE).contains(mode)).findFirst().ifPresent(mode -> {
            throw new IllegalArgumentException("a container with --network " + mode + " can have no other network");
        });
        endpoints.keySet().removeAll(modes);
        Map<Network, JsonElement> networks = new LinkedHashMap<>();
        for (Map.Entry<String, JsonElement> endpoint : endpoints.entrySet()) {
            // With 404 the client would pull the image.
            networks.put(request.client().linearizable().networks().find(endpoint.getKey())
                    .orElseThrow(() -> new HttpException(400, "network " + endpoint.getKey() + " not found")),
                    endpoint.getValue());
        }
        refuseMacAddress(body);
        JsonObject host = GoJson.object(body, "HostConfig");
        networks.forEach((network, endpoint) -> wanted.addNetworks(config(network.getId(), endpoint)));
        link(request, host, networks);
        boolean publishes = GoJson.flag(host, "PublishAllPorts") || !GoJson.object(host, "PortBindings").isEmpty();
        if (publishes && networks.keySet().stream().allMatch(network -> network.getSpec().getInternal())
                && !modes.contains(BRIDGE)) {
            throw new IllegalArgumentException(
                    "a container in internal networks alone cannot publish ports; add another network");
        }
        GoJson.remove(body, "NetworkingConfig");
        GoJson.remove(host, "NetworkMode");
        host.addProperty("NetworkMode", publishes || modes.contains(BRIDGE) ? BRIDGE : "none");
        wanted.getRecordBuilder().setBridge(BoolValue.of(modes.contains(BRIDGE)));
        wanted.getRecordBuilder().setHostname(GoJson.text(body, "Hostname")).getDnsBuilder()
                .addAllNameservers(GoJson.texts(host, "Dns"))
                .addAllSearch(GoJson.texts(host, "DnsSearch"))
                .addAllOptions(GoJson.texts(host, "DnsOptions"));
    }

    private static NetworkAttachmentConfig config(String network, JsonElement endpoint) {
        JsonElement ipam = GoJson.member(endpoint, "IPAMConfig");
        refuseMacAddress(endpoint);
        if (!GoJson.text(ipam, "IPv6Address").isEmpty() || !GoJson.list(ipam, "LinkLocalIPs").isEmpty()
                || (GoJson.member(endpoint, "DriverOpts") instanceof JsonObject options && !options.isEmpty())) {
            throw new IllegalArgumentException(
                    "networks of the cluster have no IPv6, link-local addresses or driver options; leave them out");
        }
        return NetworkAttachmentConfig.newBuilder().setTarget(network)
                .addAllAliases(GoJson.texts(endpoint, "Aliases"))
                .addAllAddresses(Stream.of(GoJson.text(ipam, "IPv4Address")).filter(text -> !text.isEmpty()).toList())
                .build();
    }

    private static void refuseMacAddress(JsonElement settings) {
        if (!GoJson.text(settings, "MacAddress").isEmpty()) {
            throw new IllegalArgumentException(
                    "in a network of the cluster the MAC address is derived from the IP address; leave out --mac-address");
        }
    }

    /** A link becomes an entry of {@code /etc/hosts}, and needs no common node: a container keeps its address. */
    private static void link(Request request, JsonObject host, Map<Network, JsonElement> networks)
            throws HttpException {
        List<String> links = Stream.concat(Stream.of(host), networks.values().stream())
                .flatMap(settings -> GoJson.texts(settings, "Links").stream()).distinct().toList();
        GoJson.remove(host, "Links");
        for (String link : links) {
            String[] parts = link.split(":", 2);
            Optional<JsonElement> endpoint = Optional.empty();
            try {
                Container other = new ClusterContainers(request).get(parts[0]);
                endpoint = networks.keySet().stream().flatMap(one -> endpoint(other, one.getId()).stream()).findFirst();
            } catch (HttpException e) {
                if (e.status() != 404) {
                    throw e;
                }
            }
            GoJson.array(host, "ExtraHosts").add(parts[parts.length - 1] + ":" + GoJson.text(
                    endpoint.orElseThrow(() -> new HttpException(400,
                            "cannot link to " + parts[0] + ": no container of that name shares a network with the"
                                    + " new container")),
                    "IPAddress"));
        }
    }

    private static Optional<JsonElement> endpoint(Container container, String networkId) {
        String json = container.getEngine().getNetworksJson();
        return json.contains(networkId)
                ? JsonParser.parseString(json).getAsJsonObject().asMap().values().stream()
                        .filter(endpoint -> GoJson.text(endpoint, "NetworkID").equals(networkId)).findFirst()
                : Optional.empty();
    }

    /** The ids of the networks that have a container, running or not. */
    public static Stream<String> used(Request request) throws HttpException {
        return new ClusterContainers(request).listIfAllowed(true).stream()
                .map(container -> JsonParser.parseString(container.getEngine().getNetworksJson()))
                .filter(JsonElement::isJsonObject)
                .flatMap(endpoints -> endpoints.getAsJsonObject().asMap().values().stream())
                .map(endpoint -> GoJson.text(endpoint, "NetworkID"));
    }

    /** The member {@code Containers} of a network: the running ones on all nodes. */
    public static JsonObject members(Request request, String networkId) throws HttpException {
        JsonObject members = new JsonObject();
        for (Container container : new ClusterContainers(request).listIfAllowed(false)) {
            endpoint(container, networkId).ifPresent(endpoint -> {
                JsonObject member = new JsonObject();
                member.addProperty("Name", container.getEngine().getName());
                member.addProperty("EndpointID", GoJson.text(endpoint, "EndpointID"));
                member.addProperty("MacAddress", GoJson.text(endpoint, "MacAddress"));
                member.addProperty("IPv4Address",
                        GoJson.text(endpoint, "IPAddress") + "/" + GoJson.number(endpoint, "IPPrefixLen"));
                member.addProperty("IPv6Address", "");
                members.add(container.getEngine().getId(), member);
            });
        }
        return members;
    }

    /** Lets the leader learn of the containers in this network that have just ended and removed themselves. */
    public static void refreshMembers(Request request, String networkId) throws HttpException {
        ClusterContainers containers = new ClusterContainers(request);
        for (Container container : containers.listIfAllowed(true)) {
            if (endpoint(container, networkId).isPresent()) {
                containers.refresh(container.getNodeId(), container.getEngine().getId());
                if (containers.list(true).stream().anyMatch(left -> left.getTaskId().equals(container.getTaskId()))) {
                    return; // the network is in use
                }
            }
        }
    }

    /** {@code POST /networks/ID/connect} and {@code disconnect}. */
    public static void change(Request request, JsonObject body, boolean connect) throws HttpException {
        ClusterContainers containers = new ClusterContainers(request);
        Network network = request.latest(OsmiaClient::networks);
        String name = GoJson.text(body, "Container");
        Container container = containers.inEngine(name);
        if (!ClusterContainers.isOwn(container)) {
            throw new HttpException(403, container.getServiceId().isEmpty()
                    ? "container " + name
                            + " was created directly on its node; run 'osmia network connect' or 'disconnect' there"
                    : "container " + name
                            + " belongs to a task; use 'docker service update --network-add' or '--network-rm'");
        }
        if (connect && (container.getEngine().getNetworkMode().equals("host")
                || container.getEngine().getNetworkMode().startsWith("container:"))) {
            throw new HttpException(400, "container " + name + " shares the network namespace of its machine or of"
                    + " another container, and cannot be connected to any other network");
        }
        JsonElement endpoint = GoJson.member(body, "EndpointConfig");
        if (!GoJson.list(endpoint, "Links").isEmpty()) {
            throw new HttpException(400, "links can only be given when a container is created; use --alias");
        }
        try {
            ChangeNetworkRequest change = ChangeNetworkRequest.newBuilder().setTaskId(container.getTaskId())
                    .setNetwork(config(network.getSpec().getAnnotations().getName(), endpoint)).build();
            if (network.getId().equals(BRIDGE)
                    && change.getNetwork().getAliasesCount() + change.getNetwork().getAddressesCount() > 0) {
                throw new HttpException(400, "aliases and fixed addresses are supported on user defined networks only");
            }
            containers.call(leader -> connect ? leader.connectNetwork(change) : leader.disconnectNetwork(change));
        } catch (IllegalArgumentException e) {
            throw new HttpException(400, String.valueOf(e.getMessage()));
        }
    }
}
