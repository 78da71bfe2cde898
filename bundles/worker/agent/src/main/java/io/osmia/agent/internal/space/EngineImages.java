package io.osmia.agent.internal.space;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.osmia.api.executor.EngineSocket;
import io.osmia.api.executor.Executor;
import io.osmia.model.ImageReference;
import io.osmia.model.PushedTag;
import io.osmia.transport.HttpCall;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.PulledImage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The images of an engine on this machine, by Docker's API, which Podman has too. Ids have no algorithm. */
record EngineImages(Path socket) {

    private static final Duration READING = Duration.ofSeconds(10);
    private static final Duration REMOVING = Duration.ofMinutes(2);

    /** Podman keeps working on a description that its client has given up, so a repetition would only add to its load. */
    private static final Duration DESCRIBING = Duration.ofMinutes(5);

    static Optional<EngineImages> of(Executor executor) {
        return executor instanceof EngineSocket engine ? engine.engineSocket().map(EngineImages::new)
                : Optional.empty();
    }

    Optional<EngineFolders> folders() throws IOException {
        return EngineFolders.of(get("/info", DESCRIBING).orElseGet(JsonObject::new), EngineFolders.CONTAINERD_CONFIG);
    }

    /** The image with all of its names, tags first. */
    Optional<PulledImage> find(String name) throws IOException {
        return get("/images/" + name + "/json").map(image -> PulledImage.newBuilder()
                .setId(id(image, "Id"))
                .setBytes(GoJson.number(image, "Size"))
                .addAllNames(Stream.of("RepoTags", "RepoDigests").flatMap(list -> GoJson.texts(image, list).stream())
                        .filter(text -> ImageReference.parse(text).isPresent()).map(ImageReference::localName)
                        .distinct().toList())
                .build());
    }

    Optional<PulledImage> findById(String id) throws IOException {
        return find(nameOfId(id));
    }

    /** Podman answers 500 for the bare id of an image that is gone. */
    private static String nameOfId(String id) {
        return "sha256:" + id;
    }

    Set<String> all() throws IOException {
        return ids("/images/json", "Id");
    }

    /** The ids of the images that {@code osmia image push} has tagged. */
    Set<String> pushed() throws IOException {
        return list("/images/json").filter(image -> GoJson.texts(image, "RepoTags").stream().anyMatch(PushedTag::is))
                .map(image -> id(image, "Id")).collect(Collectors.toSet());
    }

    Set<String> ofContainers() throws IOException {
        return ids("/containers/json?all=1", "ImageID");
    }

    Set<String> containers() throws IOException {
        return ids("/containers/json?all=1", "Id");
    }

    /** An empty object if the container is gone. */
    JsonElement inspect(String container, boolean withSize) throws IOException {
        return get("/containers/" + container + "/json?size=" + withSize, withSize ? REMOVING : READING)
                .orElseGet(JsonObject::new);
    }

    /** Never by force. Engines refuse the id of an image with several names, and remove the image with its last name. */
    void remove(PulledImage image) throws IOException {
        for (String name : image.getNamesList()) {
            if (find(name).filter(named -> named.getId().equals(image.getId())).isPresent()) {
                call("DELETE /images/" + name, REMOVING);
            }
        }
        call("DELETE /images/" + nameOfId(image.getId()), REMOVING);
    }

    private Set<String> ids(String path, String field) throws IOException {
        return list(path).map(object -> id(object, field)).collect(Collectors.toSet());
    }

    private Stream<JsonElement> list(String path) throws IOException {
        if (get(path).orElse(null) instanceof JsonArray list) {
            return list.asList().stream();
        }
        throw new IOException("the engine has no list at " + path);
    }

    private static String id(JsonElement object, String field) {
        return GoJson.text(object, field).replace("sha256:", "");
    }

    private Optional<JsonElement> get(String path) throws IOException {
        return get(path, READING);
    }

    private Optional<JsonElement> get(String path, Duration timeLimit) throws IOException {
        try {
            return call("GET " + path, timeLimit).map(JsonParser::parseString);
        } catch (JsonParseException e) {
            throw new IOException("the engine does not answer with JSON", e);
        }
    }

    /** Empty if there is no such object. */
    private Optional<String> call(String request, Duration timeLimit) throws IOException {
        try (HttpCall call = new HttpCall(socket).within(timeLimit).send(request, "")) {
            if (call.status() >= 300 && call.status() != 404) {
                throw new IOException("the engine answers " + call.status() + " " + call.text().strip());
            }
            return call.status() == 404 ? Optional.empty() : Optional.of(call.text());
        }
    }
}
