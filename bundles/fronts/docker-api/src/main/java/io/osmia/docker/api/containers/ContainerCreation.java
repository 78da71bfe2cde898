package io.osmia.docker.api.containers;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.osmia.docker.api.routing.Request;
import io.osmia.http.HttpException;
import io.osmia.model.ContainerTasks;
import io.osmia.settings.HostAccessRequest;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.Container;
import io.osmia.wire.osmia.CreateContainerRequest;
import io.osmia.wire.osmia.CreateContainerResponse;
import java.io.IOException;
import java.util.List;

/** One {@code POST /containers/create}. It reads the needs of the container from the body, which goes on to the engine. */
public final class ContainerCreation {

    private static final String CONTAINER_MODE = "container:";

    /** Compose's label on a container that is to take the place of another one. */
    private static final String REPLACES = "com.docker.compose.replace";

    private final Request request;
    private final ClusterContainers containers;
    private final ImagePlacement images;
    private final JsonObject body;
    private final CreateContainerRequest.Builder wanted = CreateContainerRequest.newBuilder();

    public ContainerCreation(Request request) throws IOException {
        this.request = request;
        containers = new ClusterContainers(request);
        images = new ImagePlacement(request, containers);
        body = request.body();
    }

    /** For the socket of a task, whose further requests go to the engine of its own node. */
    public void answerOn(String nodeId) throws IOException {
        wanted.addConstraints("constraint:node.id==" + nodeId);
        answer();
    }

    void answer() throws IOException {
        CreateContainerResponse created;
        try {
            read();
            BindPlacement.constrain(request, body, wanted);
            created = VolumePlacement.around(request, body, wanted, () -> {
                wanted.getRecordBuilder().setBody(body.toString());
                return images.create(wanted.build());
            });
        } catch (IllegalArgumentException e) {
            throw new HttpException(400, String.valueOf(e.getMessage()));
        }
        if (!created.hasContainer()) {
            throw new HttpException(created.getOutcome().getStatus(), created.getOutcome().getMessage());
        }
        request.response().json(201, out -> {
            out.beginObject().name("Id").value(created.getContainer().getEngine().getId()).name("Warnings")
                    .beginArray();
            for (String warning : created.getOutcome().getWarningsList()) {
                out.value(warning);
            }
            out.endArray().endObject();
        });
    }

    private void read() throws IOException {
        JsonObject labels = GoJson.member(body, "Labels") instanceof JsonObject given ? given : new JsonObject();
        body.add(GoJson.key(body, "Labels").orElse("Labels"), labels);
        ClassicRules rules = ClassicRules.take(body, labels);
        for (ClassicRules.ImageRule rule : rules.images()) {
            images.add(rule);
        }
        labels.asMap().forEach(
                (key, value) -> wanted.putLabels(key, value instanceof JsonPrimitive text ? text.getAsString() : ""));
        wanted.setName(request.parameter("name").replaceFirst("^/", "")).addAllConstraints(rules.constraints());
        labels.addProperty(ContainerTasks.REQUEST_LABEL, RequestedSettings.label(body));
        ContainerNetworks.take(request, body, wanted);
        replace(GoJson.text(labels, REPLACES));
        for (JsonElement host : HostAccessRequest.hostConfigs(body)) {
            wanted.mergeReservations(Reservations.resources(host)).addAllPorts(Reservations.ports(host));
            if (host instanceof JsonObject config) {
                joinDependencies(config);
            }
        }
        wanted.getRecordBuilder()
                .setImage(GoJson.text(body, "Image"))
                .setPlatform(request.parameter("platform"))
                .setVersion(request.version())
                .setReschedule(rules.reschedule())
                .addAllPermissions(HostAccessRequest.of(body).needed());
    }

    /** The label's value differs between versions of Compose, but the temporary name begins with the former id in all. */
    private void replace(String label) throws HttpException {
        if (!label.isEmpty() && wanted.getName().matches("[0-9a-f]{12}_.+")) {
            try {
                wanted.getRecordBuilder().getReplacesBuilder()
                        .setTaskId(containers.get(wanted.getName().split("_", 2)[0]).getTaskId());
            } catch (HttpException e) {
                if (e.status() != 404) {
                    throw e;
                }
            }
        }
    }

    /** Requires the node of each container whose volumes, address or namespaces the new one uses. */
    private void joinDependencies(JsonObject config) throws HttpException {
        for (String key : List.of("VolumesFrom", "Links")) {
            List<JsonElement> entries = GoJson.list(config, key);
            for (int i = 0; i < entries.size(); i++) {
                if (entries.get(i) instanceof JsonPrimitive entry) {
                    String[] parts = entry.getAsString().split(":", 2);
                    entries.set(i, new JsonPrimitive(join(parts[0]) + (parts.length == 2 ? ":" + parts[1] : "")));
                }
            }
        }
        for (String key : List.of("NetworkMode", "PidMode", "IpcMode", "UTSMode")) {
            String mode = GoJson.text(config, key);
            if (mode.startsWith(CONTAINER_MODE)) {
                config.addProperty(GoJson.key(config, key).orElse(key),
                        CONTAINER_MODE + join(mode.substring(CONTAINER_MODE.length())));
            }
        }
    }

    /** Returns the name that the engine knows. An affinity follows the other container if both are rescheduled. */
    private String join(String reference) throws HttpException {
        Container other;
        try {
            other = containers.inEngine(reference);
        } catch (HttpException e) { // with 404 the client would pull the image
            throw e.status() == 404 ? new HttpException(400, String.valueOf(e.getMessage())) : e;
        }
        String name = other.getEngine().getName();
        wanted.addConstraints(ClusterContainers.isOwn(other)
                ? "affinity:container==" + name
                : "constraint:node.id==" + other.getNodeId());
        return name;
    }
}
