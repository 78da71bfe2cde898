package io.osmia.docker.api;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.docker.api.containers.ContainerNetworks;
import io.osmia.docker.api.json.DockerJson;
import io.osmia.docker.api.json.Json;
import io.osmia.docker.api.routing.Filters;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Response;
import io.osmia.docker.api.routing.Routes;
import io.osmia.http.HttpException;
import io.osmia.wire.PolicyWarnings;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.CreateNetworkRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.NetworkSpec;
import io.osmia.wire.swarmkit.RemoveNetworkRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The networks of the cluster. The local networks of the nodes' engines are not among them, and none can be made here. */
final class NetworkRoutes {

    static final String OVERLAY = "overlay";
    private static final String SCOPE = "swarm";
    private static final Set<String> RESERVED_NAMES = Set.of("host", "bridge", "none", "default");

    private NetworkRoutes() {}

    static void addTo(Routes routes) {
        routes.add("GET /networks/?", NetworkRoutes::list)
                .add("GET /networks/{}", NetworkRoutes::inspect)
                .add("POST /networks/create", NetworkRoutes::create)
                .add("POST /networks/prune", NetworkRoutes::prune)
                .add("DELETE /networks/{}", request -> {
                    Network network = request.object(OsmiaClient::networks);
                    if (network.getSpec().getAttachable()) {
                        ContainerNetworks.refreshMembers(request, network.getId());
                    }
                    remove(request, network);
                    request.response().empty(204);
                });
    }

    private static void list(Request request) throws IOException {
        Filters filters = request.filters("id", "name", "label", "driver", "scope", "type", "dangling");
        Set<String> used = filters.get("dangling").isEmpty() ? Set.of() : used(request);
        Predicate<String> ids = filters.pattern("id");
        Predicate<String> names = filters.pattern("name");
        List<Network> shown = new ArrayList<>();
        for (Network stored : request.client().networks().list()) {
            Network network = view(stored);
            Annotations annotations = network.getSpec().getAnnotations();
            if (filters.matchesFlag("dangling", !used.contains(network.getId()) && !network.getSpec().getIngress())
                    && ids.test(network.getId())
                    && names.test(annotations.getName())
                    && filters.matchesLabels("label", annotations.getLabelsMap())
                    && filters.matches("driver", network.getDriverState().getName()::equals)
                    && filters.matches("scope", SCOPE::equals)
                    && filters.matches("type", "custom"::equals)) {
                shown.add(network);
            }
        }
        request.response().list(shown);
    }

    private static Network view(Network network) {
        return BridgeNetworks.asMade(DockerView.of(network));
    }

    private static Set<String> used(Request request) throws HttpException {
        Stream<String> byServices = request.client().services().list().stream()
                .flatMap(service -> service.getSpec().getTask().getNetworksList().stream())
                .map(NetworkAttachmentConfig::getTarget);
        return Stream.concat(byServices, ContainerNetworks.used(request)).collect(Collectors.toSet());
    }

    private static void inspect(Request request) throws IOException {
        if (!Set.of("", SCOPE).contains(request.parameter("scope"))) {
            throw new HttpException(404, "network " + request.argument() + " not found");
        }
        Network network = request.object(OsmiaClient::networks);
        JsonObject shown =
                Json.parse(
                        new String(Response.line(out -> DockerJson.write(out, view(network))), StandardCharsets.UTF_8));
        if (network.getSpec().getAttachable() && !request.exchange().isFromTask()) {
            shown.add("Containers", ContainerNetworks.members(request, network.getId()));
        }
        request.response().json(shown.toString());
    }

    private static void create(Request request) throws IOException {
        JsonObject body = request.body();
        NetworkSpec.Builder spec = DockerJson.read(body, NetworkSpec.getDefaultInstance()).toBuilder();
        String name = spec.getAnnotations().getName();
        if (RESERVED_NAMES.contains(name)) {
            throw new HttpException(403, name + " is a pre-defined network and cannot be created");
        }
        BridgeNetworks.convert(spec);
        if (!spec.getDriverConfig().getName().equals(OVERLAY) || Json.textAt(body, "Scope").equals("local")
                || Json.at(body, "ConfigOnly").equals(new JsonPrimitive(true))) {
            throw new HttpException(400, "network " + name + " would be local to one engine, and this socket serves"
                    + " the cluster; make an overlay network with --driver overlay");
        }
        if (spec.hasIpam() && spec.getIpam().getDriver().getName().isEmpty()) {
            spec.getIpamBuilder().getDriverBuilder().setName("default");
        }
        try {
            StringJoiner warnings = new StringJoiner("\n");
            String id = request.control().withInterceptors(PolicyWarnings.to(warnings::add))
                    .createNetwork(CreateNetworkRequest.newBuilder().setSpec(spec).build())
                    .getNetwork().getId();
            request.response().json(201,
                    out -> out.beginObject().name("Id").value(id).name("Warning").value(warnings.toString())
                            .endObject());
        } catch (StatusRuntimeException e) {
            // As in SwarmKit, this refusal has the code UNKNOWN.
            if (RefusalCode.NAME_TAKEN.is(e)) {
                throw new HttpException(409, "network with name " + name + " already exists");
            }
            throw e;
        }
    }

    private static void remove(Request request, Network network) throws HttpException {
        request.control().removeNetwork(RemoveNetworkRequest.newBuilder().setNetworkId(network.getId()).build());
    }

    private static void prune(Request request) throws IOException {
        BiPredicate<Map<String, String>, Instant> pruned = request.filters("label", "label!", "until").pruned();
        JsonArray removed = new JsonArray();
        for (Network network : request.client().networks().list()) {
            Annotations annotations = network.getSpec().getAnnotations();
            if (!network.getSpec().getIngress()
                    && pruned.test(annotations.getLabelsMap(), Times.of(network.getMeta().getCreatedAt()))
                    && removeIfUnused(request, network)) {
                removed.add(annotations.getName());
            }
        }
        request.response().json("{\"NetworksDeleted\":" + removed + "}");
    }

    private static boolean removeIfUnused(Request request, Network network) throws HttpException {
        try {
            remove(request, network);
            return true;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.FAILED_PRECONDITION
                    || e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }
}
