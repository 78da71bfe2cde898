package io.osmia.docker.api.containers;

import com.google.gson.JsonObject;
import io.osmia.client.NodeName;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.ImageCopy;
import io.osmia.client.engine.NodeEngines;
import io.osmia.docker.api.json.Json;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Routes;
import io.osmia.http.HttpException;
import io.osmia.model.ImageReference;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One request that brings an image to all nodes (pull, import, load, build), with the progress of each node. */
final class ImageTransfers {

    private static final String LOADED = "Loaded image: ";

    private final Request request;
    private final NodeEngines engines;
    private final Set<String> loadedByDocker = new HashSet<>();
    private final Set<String> sentTexts = new HashSet<>();
    /** Null until the first message, so that an early failure has its own status. */
    private @Nullable OutputStream client;

    private ImageTransfers(Request request) throws HttpException {
        this.request = request;
        this.engines = EngineReplies.engines(request);
    }

    static void addTo(Routes routes) {
        routes.add("POST /images/create", request -> new ImageTransfers(request).create())
                .add("POST /images/load", request -> new ImageTransfers(request).toAll("/images/load"))
                .add("POST /build", request -> new ImageTransfers(request).build());
    }

    private void create() throws IOException {
        if (request.parameter("fromImage").isEmpty()) {
            importImage();
        } else {
            toAll("/images/create");
        }
    }

    /** Each engine would give the image another id, so one imports it. Clients take the last message for the id. */
    private void importImage() throws IOException {
        BuildNode importer = BuildNode.of(engines, "");
        AtomicReference<JsonObject> last = new AtomicReference<>(new JsonObject());
        EngineReplies.successes(engines.only(importer.node()::equals).stream(
                EngineRelay.request(request, "", "/images/create"), request.exchange().body(),
                (_, message) -> last.set(message)));
        String id = GoJson.text(Objects.requireNonNull(last.get()), "status");
        String repository = request.parameter("repo");
        String tag = request.parameter("tag");
        for (ImageCopy.Outcome outcome : importer.distribute(repository.isEmpty() ? id
                : tag.isEmpty() ? ImageReference.withTag(repository)
                        : repository.replaceFirst(":[^/]*$", "") + ":" + tag)) {
            if (outcome.result() == ImageCopy.Result.SKIPPED) {
                status(outcome.node(), "skipped: " + outcome.reason());
            }
        }
        JsonObject message = new JsonObject();
        message.addProperty("status", id);
        send(message);
    }

    private void toAll(String path) throws IOException {
        List<EngineReply> replies =
                engines.stream(EngineRelay.request(request, "", path), request.exchange().body(), this::progress);
        List<EngineReply> refusals =
                replies.stream().filter(reply -> !reply.isOk() && reply.status() != EngineReply.UNREACHABLE).toList();
        if (replies.stream().noneMatch(EngineReply::isOk)) {
            fail(EngineReplies.error(refusals.isEmpty() ? replies : refusals));
            return;
        }
        for (EngineReply reply : replies) {
            for (String name : reply.isOk() ? loadedByDocker : Set.<String>of()) {
                ImageCopy.restoreName(engines, reply.node(), name);
            }
            if (!refusals.contains(reply)) {
                status(reply.nodeName(), reply.isOk() ? "done" : "skipped: " + reply.message());
            }
        }
        if (!refusals.isEmpty()) {
            fail(EngineReplies.error(refusals));
        }
    }

    /** Clients draw one line for each id, and read the names of loaded images from the member stream. */
    private void progress(Node node, JsonObject message) throws IOException {
        String text = GoJson.text(message, "stream");
        if (text.startsWith(LOADED) && NodeEngines.kind(node).equals("docker")) {
            loadedByDocker.add(text.substring(LOADED.length()).strip());
        }
        if (text.isEmpty()) {
            message.addProperty("id", (NodeName.of(node) + " " + GoJson.text(message, "id")).strip());
            send(message);
        } else if (sentTexts.add(text.strip().replaceFirst("docker\\.io/(library/)?|localhost/", ""))) {
            message.addProperty("stream", text.strip() + "\n");
            send(message);
        }
    }

    private void build() throws IOException {
        String arguments = request.parameter("buildargs");
        String named = arguments.isEmpty() ? "" : Json.textAt(Json.parse(arguments), BuildNode.ARGUMENT);
        BuildNode builder = request.parameter("version").equals("2")
                ? BuildNode.forBuildKit(engines).requireNamed(named)
                : BuildNode.of(engines, named);
        NodeEngines one = engines.only(builder.node()::equals);
        EngineReply built = one.stream(EngineRelay.request(request, "", "/build"), request.exchange().body(),
                (_, message) -> send(message)).getFirst();
        if (!built.isOk()) {
            fail(EngineReplies.error(List.of(built)));
            return;
        }
        for (String name : request.exchange().query().getOrDefault("t", List.of())) {
            String tagged = ImageReference.withTag(name);
            try {
                for (ImageCopy.Outcome outcome : builder.distribute(tagged)) {
                    if (!request.flag("q")) {
                        status(outcome.node(), (tagged + " " + outcome.result().name().toLowerCase(Locale.ROOT) + " "
                                + outcome.reason()).strip());
                    }
                }
            } catch (HttpException e) {
                fail(e);
                return;
            }
        }
    }

    private void status(String node, String text) throws IOException {
        JsonObject message = new JsonObject();
        message.addProperty("id", node);
        message.addProperty("status", text);
        send(message);
    }

    private void fail(HttpException error) throws IOException {
        if (client == null) {
            throw error;
        }
        JsonObject detail = new JsonObject();
        detail.addProperty("message", error.getMessage());
        JsonObject message = new JsonObject();
        message.add("errorDetail", detail);
        message.addProperty("error", error.getMessage());
        send(message);
    }

    private void send(JsonObject message) throws IOException {
        if (client == null) {
            client = request.exchange().stream(200, "application/json");
        }
        client.write((message + "\r\n").getBytes(StandardCharsets.UTF_8));
        client.flush();
    }
}
