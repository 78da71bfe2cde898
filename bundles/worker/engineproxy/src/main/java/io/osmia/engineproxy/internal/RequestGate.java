package io.osmia.engineproxy.internal;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.grpc.Status;
import io.grpc.StatusException;
import io.osmia.engineproxy.internal.engine.ContainerScope;
import io.osmia.engineproxy.internal.engine.ContainerScope.Container;
import io.osmia.engineproxy.internal.engine.NodeEngine;
import io.osmia.settings.HostAccessLabels;
import io.osmia.settings.HostAccessRequest;
import io.osmia.wire.engine.EngineLabels;
import io.osmia.wire.engine.EngineRoute;
import io.osmia.wire.engine.EngineRoute.Trait;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.engine.PathState;
import io.osmia.wire.osmia.EngineInput.Rights;
import io.osmia.wire.osmia.EnginePair;
import io.osmia.wire.osmia.EngineRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether one request may reach the engine. The node decides, so that the rules hold for every client of the gRPC
 * API. The engine gets the request as it was checked: the JSON written anew, and the full id of the container.
 */
final class RequestGate {

    /** Older versions accept settings of the host when a container is started. */
    private static final int OLDEST_VERSION = 24;
    private static final String CONTAINER_MODE = "container:";

    /** The settings of an update that a container reserves on its node. */
    private static final List<String> RESERVED =
            List.of("Memory", "MemoryReservation", "NanoCpus", "CpuQuota", "CpuPeriod");

    /** @param multiplexed whether the answer consists of frames */
    record Admitted(EngineRoute route, EngineRequest request, boolean multiplexed) {}

    private final NodeEngine.Current node;
    private final String nodeName;
    private final EngineRoute route;
    private final EngineRequest.Builder request;
    private final JsonObject body;

    private RequestGate(NodeEngine.Current node, String nodeName, EngineRoute route, EngineRequest request) {
        this.node = node;
        this.nodeName = nodeName;
        this.route = route;
        this.request = request.toBuilder()
                .setUpgrade(request.getUpgrade() && (route.has(Trait.OUTPUT) || route.has(Trait.TUNNEL)));
        this.body = route.has(Trait.JSON) ? parse(request.getJson()) : new JsonObject();
    }

    static Admitted admit(NodeEngine.Current node, String nodeName, EngineRequest request, Rights rights)
            throws StatusException, NoSuchObjectException, IOException {
        EngineRoute route = EngineRoute.of(request).orElseThrow(() -> refusal(Status.UNIMPLEMENTED,
                nodeName + " does not forward this Docker API request to its engine; run the command against the"
                        + " engine on that machine"));
        if (rights != Rights.ALL && !route.has(Trait.READ)) {
            throw refusal(Status.PERMISSION_DENIED, route.name() + " needs an operator, and the method Engines.Send");
        }
        if (request.getVersion() != 0 && request.getVersion() < OLDEST_VERSION) {
            throw refusal(Status.INVALID_ARGUMENT, "the oldest supported API version is 1." + OLDEST_VERSION);
        }
        try {
            return new RequestGate(node, nodeName, route, request).check();
        } catch (IllegalArgumentException e) {
            throw refusal(Status.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        }
    }

    private static JsonObject parse(String json) {
        try {
            JsonElement parsed = JsonParser.parseString(json);
            return parsed.isJsonNull() ? new JsonObject() : parsed.getAsJsonObject();
        } catch (JsonParseException | IllegalStateException e) {
            throw new IllegalArgumentException("invalid JSON: the request body must be an object", e);
        }
    }

    private Admitted check() throws StatusException, NoSuchObjectException, IOException {
        boolean tty = false;
        if (route.name().contains("/containers/{}")) {
            Container container = subject(route.argument());
            request.setPath(route.name().substring(route.name().indexOf('/')).replace("{}", container.id()));
            tty = container.tty();
        } else if (route.name().contains("/exec/{}")) {
            if (node.scope().ofExec(route.argument()).isEmpty()) {
                throw new NoSuchObjectException("exec instance", route.argument());
            }
            tty = GoJson.flag(body, "Tty");
        }
        switch (route.name()) {
            case "POST /containers/create" -> create();
            case "POST /containers/prune" -> pruneOwn();
            case "POST /containers/{}/exec" -> allow(
                    new HostAccessLabels(List.of(), GoJson.flag(body, "Privileged"), 0, false, false));
            case "POST /containers/{}/update" -> update();
            case "POST /commit" -> commit();
            case PathState.ROUTE -> {
                if (request.getQueryCount() != 1 || !Path.of(request.getQuery(0).getValue()).isAbsolute()) {
                    throw new IllegalArgumentException("give one absolute path as the parameter path");
                }
            }
            case "POST /networks/{}/connect", "POST /networks/{}/disconnect" -> subject(GoJson.text(body, "Container"));
            case "POST /build" -> {
                allow(HostAccessRequest.ofBuild(request.getQueryList()));
                requireVisible(parameters("networkmode").flatMap(RequestGate::joined).toList());
            }
            default -> {
            }
        }
        return new Admitted(route, request.setJson(body.toString()).build(), route.has(Trait.OUTPUT) && !tty);
    }

    /** The container that the request acts on. */
    private Container subject(String reference) throws StatusException, NoSuchObjectException, IOException {
        Container container = visible(reference);
        if (container.task() && !route.has(Trait.TASKS)) {
            throw refusal(Status.PERMISSION_DENIED, "this container belongs to a task, which its service controls; use"
                    + " 'docker service update', 'scale' or 'rm', or have the task replaced with 'docker kill'");
        }
        return container;
    }

    private Container visible(String reference) throws NoSuchObjectException, IOException {
        return node.scope().find(reference).orElseThrow(() -> new NoSuchObjectException("container", reference));
    }

    private void requireVisible(List<String> references) throws NoSuchObjectException, IOException {
        for (String reference : references) {
            visible(reference);
        }
    }

    private void create() throws StatusException, NoSuchObjectException, IOException {
        allow(HostAccessRequest.of(body));
        requireVisible(HostAccessRequest.hostConfigs(body).stream().flatMap(RequestGate::dependencies).toList());
        JsonObject labels = GoJson.object(body, "Labels");
        if (labels.has(EngineLabels.NODE_ID) || labels.has(EngineLabels.TASK_ID)) {
            throw new IllegalArgumentException("the labels " + EngineLabels.NODE_ID + " and " + EngineLabels.TASK_ID
                    + " mark the containers of tasks; leave them out");
        }
        if (!ContainerScope.isMarked(labels)) {
            labels.addProperty(EngineLabels.CONTAINER, "true");
        }
        if (node.isPodman()
                && GoJson.member(GoJson.member(body, "HostConfig"), "PortBindings") instanceof JsonObject ports) {
            // Netavark 1.4 takes this address literally, and forwards nothing.
            ports.keySet().stream().flatMap(port -> GoJson.list(ports, port).stream())
                    .filter(binding -> GoJson.text(binding, "HostIp").equals("0.0.0.0"))
                    .forEach(binding -> GoJson.remove(binding.getAsJsonObject(), "HostIp"));
        }
    }

    /** The containers whose volumes, addresses or namespaces a new container uses. */
    private static Stream<String> dependencies(JsonElement config) {
        Stream<String> named = Stream.of("VolumesFrom", "Links")
                .flatMap(key -> GoJson.texts(config, key).stream())
                .map(entry -> entry.replaceAll("^/|:.*", ""));
        return Stream.concat(named,
                Stream.of("NetworkMode", "PidMode", "IpcMode", "UTSMode", "UsernsMode", "CgroupnsMode", "Cgroup")
                        .flatMap(key -> joined(GoJson.text(config, key))));
    }

    private static Stream<String> joined(String mode) {
        return mode.startsWith(CONTAINER_MODE) ? Stream.of(mode.substring(CONTAINER_MODE.length())) : Stream.empty();
    }

    private void allow(HostAccessLabels access) throws StatusException {
        Optional<String> refusal = access.refusal(node.permissions(), List.of());
        if (refusal.isPresent()) {
            throw refusal(Status.PERMISSION_DENIED,
                    nodeName + ": " + refusal.get());
        }
    }

    private void update() throws StatusException {
        if (RESERVED.stream().anyMatch(key -> GoJson.number(body, key) != 0)) {
            throw refusal(Status.UNIMPLEMENTED, "memory and CPUs are reserved on the node when a container is"
                    + " created, and cannot be changed; create the container again with the new limits");
        }
        allow(HostAccessRequest.of(body));
    }

    /** The image would inherit the label, and containers that others make from it would be visible. */
    private void commit() throws StatusException, NoSuchObjectException, IOException {
        List<String> containers = parameters("container").toList();
        if (containers.size() != 1) {
            throw new IllegalArgumentException("a commit needs exactly one query parameter 'container'");
        }
        subject(containers.getFirst());
        request.addQuery(pair("changes", "LABEL " + EngineLabels.CONTAINER + "=\"\""));
    }

    /** Only removes containers of this API, whatever else the node shares. */
    private void pruneOwn() {
        JsonObject filters = parse(parameters("filters").findFirst().orElse(""));
        JsonObject wanted = new JsonObject();
        filters.asMap().forEach((key, values) -> wanted.add(key, asSet(values)));
        JsonObject labels = wanted.get("label") instanceof JsonObject given ? given : new JsonObject();
        labels.addProperty(EngineLabels.CONTAINER, true);
        wanted.add("label", labels);
        request.clearQuery().addQuery(pair("filters", wanted.toString()));
    }

    /** Clients send the values of a filter as a list or as keys, and the engine accepts no mixture. */
    private static JsonElement asSet(JsonElement values) {
        if (!values.isJsonArray()) {
            return values;
        }
        JsonObject set = new JsonObject();
        values.getAsJsonArray().forEach(value -> set.addProperty(value.getAsString(), true));
        return set;
    }

    /** Podman reads the names of parameters in any letter case. */
    private Stream<String> parameters(String name) {
        return request.getQueryList().stream()
                .filter(pair -> pair.getName().equalsIgnoreCase(name))
                .map(EnginePair::getValue);
    }

    private static EnginePair pair(String name, String value) {
        return EnginePair.newBuilder().setName(name).setValue(value).build();
    }

    private static StatusException refusal(Status code, String message) {
        return code.withDescription(message).asException();
    }
}
