package io.osmia.docker.api.containers;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.client.NodeName;
import io.osmia.client.engine.EngineCall;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Routes;
import io.osmia.model.TaskNetworksJson;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.Container;
import io.osmia.wire.osmia.EnginePair;
import io.osmia.wire.osmia.EngineRequest;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.util.List;

/** The routes of one existing container, which the engine of its node answers. */
final class ContainerRoutes {

    private static final List<String> PASSED = List.of(
            "GET logs", "GET stats", "GET top", "GET changes", "GET export", "HEAD archive", "GET archive",
            "PUT archive", "POST attach", "POST resize", "POST update");

    /** After these, the container has another state. */
    private static final List<String> CHANGES = List.of("start", "stop", "restart", "kill", "pause", "unpause", "wait");

    private static final String ANY_ADDRESS = "0.0.0.0";

    private ContainerRoutes() {}

    static void addTo(Routes routes) {
        CHANGES.forEach(action -> routes.add("POST /containers/{}/" + action,
                request -> change(request, new ClusterContainers(request).inEngine(request.argument()), "/" + action)));
        for (String route : PASSED) {
            String action = route.substring(route.indexOf(' ') + 1);
            routes.add(route.replace(" ", " /containers/{}/"),
                    request -> EngineRelay.pass(request, passed(request, action)));
        }
        routes.add("GET /containers/{}/json", ContainerRoutes::inspect)
                .add("POST /containers/{}/exec", request -> ExecRoutes.create(request, passed(request, "exec")))
                .add("POST /commit", ContainerRoutes::commit)
                .add("GET /containers/{}/attach/ws", Routes.refusal(501,
                        "a cluster does not attach over WebSocket; use POST /containers/ID/attach"));
        List.of("GET", "POST", "DELETE").forEach(method -> routes.add(method + " /containers/{}/checkpoints(/.+)?",
                Routes.refusal(501, "a cluster has no checkpoints; use the engine of the container's node")));
    }

    private static EngineRequest.Builder passed(Request request, String action) throws IOException {
        return passed(request, new ClusterContainers(request).inEngine(request.argument()), "/" + action);
    }

    private static EngineRequest.Builder passed(Request request, Container container, String suffix)
            throws IOException {
        return EngineRelay.request(request, container.getNodeId(),
                "/containers/" + container.getEngine().getId() + suffix);
    }

    /** Passes a request, and answers when the cluster's list of containers shows its effect. */
    static void change(Request request, Container container, String suffix) throws IOException {
        ClusterContainers containers = new ClusterContainers(request);
        EngineRelay.pass(request, passed(request, container, suffix), () -> {
            if (container.getServiceId().isEmpty()) {
                containers.refresh(container.getNodeId(), container.getEngine().getId());
            }
        });
    }

    private static void inspect(Request request) throws IOException {
        Container found = new ClusterContainers(request).inEngine(request.argument());
        JsonObject container = EngineRelay.fetch(request, passed(request, found, "/json"));
        Node node = request.client().nodes().get(found.getNodeId());
        container.add("Node", describe(node));
        if (ClusterContainers.isOwn(found)) {
            RequestedSettings.restore(container);
        }
        if (!found.getServiceId().isEmpty()) { // the engine does not know the networks of a task
            JsonObject networks = GoJson.object(GoJson.object(container, "NetworkSettings"), "Networks");
            request.client().tasks().find(found.getTaskId())
                    .ifPresent(task -> networks.asMap().putAll(TaskNetworksJson.endpoints(task).asMap()));
        }
        if (GoJson.member(GoJson.member(container, "NetworkSettings"), "Ports") instanceof JsonObject ports) {
            JsonElement requested = GoJson.member(GoJson.member(container, "HostConfig"), "PortBindings");
            ports.keySet().forEach(port -> publishAt(node, GoJson.list(ports, port), GoJson.list(requested, port)));
        }
        request.response().json(container.toString());
    }

    /** A port for which the client has named no address gets the one that clients of the cluster can use. */
    private static void publishAt(Node node, List<JsonElement> bindings, List<JsonElement> requested) {
        boolean named = requested.stream().anyMatch(binding -> GoJson.text(binding, "HostIp").equals(ANY_ADDRESS));
        for (JsonElement binding : bindings) {
            if (binding instanceof JsonObject object
                    && List.of("", ANY_ADDRESS).contains(GoJson.text(object, "HostIp"))) {
                object.addProperty("HostIp", named ? ANY_ADDRESS : node.getStatus().getAddr());
            }
        }
    }

    /** The node in the form of classic Swarm. */
    private static JsonObject describe(Node node) {
        JsonObject labels = new JsonObject();
        node.getDescription().getEngine().getLabelsMap().forEach(labels::addProperty);
        node.getSpec().getAnnotations().getLabelsMap().forEach(labels::addProperty);
        JsonObject described = new JsonObject();
        described.addProperty("ID", node.getId());
        described.addProperty("IP", node.getStatus().getAddr());
        described.addProperty("Addr", node.getStatus().getAddr());
        described.addProperty("Name", NodeName.of(node));
        described.addProperty("Cpus", node.getDescription().getResources().getNanoCpus() / 1_000_000_000);
        described.addProperty("Memory", node.getDescription().getResources().getMemoryBytes());
        described.add("Labels", labels);
        return described;
    }

    /** The image is made on the container's node. */
    private static void commit(Request request) throws IOException {
        Container container = new ClusterContainers(request).inEngine(request.parameter("container"));
        EngineRequest.Builder passed = EngineRelay.request(request, container.getNodeId(), "/commit");
        List<EnginePair> others =
                passed.getQueryList().stream().filter(pair -> !pair.getName().equals("container")).toList();
        EngineRelay.pass(request,
                passed.clearQuery().addAllQuery(others)
                        .addQuery(EngineCall.pair("container", container.getEngine().getId())));
    }
}
