package io.osmia.docker.api.containers;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.osmia.docker.api.json.Json;
import io.osmia.model.ContainerTasks;
import io.osmia.settings.HostAccessRequest;
import io.osmia.wire.engine.EngineLabels;
import io.osmia.wire.engine.GoJson;
import java.util.List;
import java.util.stream.Stream;

/**
 * Shows a container as its client has made it, since tools replace one that differs. The cluster changes some settings on their
 * way, and Podman returns others in its own words. A label of the container keeps them; no update can change them.
 */
final class RequestedSettings {

    /** Members of {@code HostConfig}. */
    private static final List<String> KEPT = List.of("NetworkMode", "PortBindings", "PublishAllPorts", "ExtraHosts",
            "Binds", "Mounts", "Tmpfs", "VolumesFrom", "Ulimits", "Sysctls", "CapAdd", "CapDrop", "SecurityOpt",
            "PidMode", "UTSMode");

    private RequestedSettings() {}

    /** The value of {@link ContainerTasks#REQUEST_LABEL}, from the body as the client has sent it. */
    static String label(JsonObject body) {
        JsonObject kept = new JsonObject();
        for (JsonElement host : HostAccessRequest.hostConfigs(body)) {
            KEPT.stream().filter(key -> !GoJson.member(host, key).isJsonNull())
                    .forEach(key -> kept.add(key, GoJson.member(host, key)));
            if (GoJson.text(host, "IpcMode").startsWith("container:")) { // otherwise the engine shows it, or its default
                kept.add("IpcMode", GoJson.member(host, "IpcMode"));
            }
        }
        if (GoJson.text(kept, "NetworkMode").isEmpty()) {
            kept.addProperty("NetworkMode", "default");
        }
        JsonObject label = new JsonObject();
        label.add("HostConfig", kept);
        // Without these two the image decides. Podman joins the words of one, and gives the number of the other.
        if (!String.join("", GoJson.texts(body, "Entrypoint")).isEmpty()) {
            GoJson.object(label, "Config").add("Entrypoint", GoJson.member(body, "Entrypoint"));
        }
        if (!GoJson.text(body, "StopSignal").isEmpty()) {
            GoJson.object(label, "Config").add("StopSignal", GoJson.member(body, "StopSignal"));
        }
        if (GoJson.member(GoJson.member(body, "NetworkingConfig"), "EndpointsConfig") instanceof JsonObject endpoints) {
            endpoints.asMap().forEach((network, endpoint) -> {
                if (!GoJson.list(endpoint, "Links").isEmpty()) {
                    GoJson.object(label, "Links").add(network, GoJson.member(endpoint, "Links"));
                }
            });
        }
        return label.toString();
    }

    static void restore(JsonObject inspection) {
        JsonObject labels = GoJson.object(GoJson.object(inspection, "Config"), "Labels");
        if (labels.get(ContainerTasks.REQUEST_LABEL) instanceof JsonPrimitive label) {
            JsonObject kept = Json.parse(label.getAsString());
            JsonObject host = GoJson.object(inspection, "HostConfig");
            KEPT.forEach(key -> host.asMap().computeIfPresent(key, (_, shown) -> unset(shown)));
            List.of("HostConfig", "Config")
                    .forEach(part -> GoJson.object(inspection, part).asMap().putAll(GoJson.object(kept, part).asMap()));
            restoreLinks(inspection, GoJson.object(kept, "Links"));
        }
        labels.keySet().removeIf(RequestedSettings::isInternalLabel);
    }

    /** @param links by the name or id of a network */
    private static void restoreLinks(JsonObject inspection, JsonObject links) {
        GoJson.object(GoJson.object(inspection, "NetworkSettings"), "Networks").asMap()
                .forEach((name, endpoint) -> Stream.of(name, GoJson.text(endpoint, "NetworkID")).filter(links::has)
                        .forEach(network -> endpoint.getAsJsonObject().add("Links", links.get(network))));
    }

    /** Go's zero value of the same type. */
    private static JsonElement unset(JsonElement shown) {
        return !(shown instanceof JsonPrimitive value) ? JsonNull.INSTANCE
                : value.isBoolean() ? new JsonPrimitive(false) : new JsonPrimitive("");
    }

    static boolean isInternalLabel(String name) {
        return name.equals(EngineLabels.CONTAINER) || name.startsWith(EngineLabels.CONTAINER + ".");
    }
}
