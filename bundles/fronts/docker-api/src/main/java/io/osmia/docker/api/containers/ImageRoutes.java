package io.osmia.docker.api.containers;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.ImageCopy;
import io.osmia.client.engine.NodeEngines;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Routes;
import io.osmia.http.HttpException;
import io.osmia.wire.engine.EngineRoute;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.EngineRequest;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The images of all nodes as one store: reads merge their engines' answers, and changes go to every engine. */
final class ImageRoutes {

    private ImageRoutes() {}

    static void addTo(Routes routes) {
        routes.add("GET /images/json", ImageRoutes::list)
                .add("GET /images/get", request -> passToHolder(request, "/images/get",
                        request.exchange().query().getOrDefault("names", List.of())))
                .add("GET /images/search", Routes.refusal(501,
                        "a cluster does not search registries; use the engine of your machine (unset DOCKER_HOST)"))
                .add("GET /images/{}/json", ImageRoutes::inspect)
                .add("GET /images/{}/history", request -> passToHolder(request, "/history"))
                .add("GET /images/{}/get", request -> passToHolder(request, "/get"))
                .add("POST /images/{}/push", ImageRoutes::push)
                .add("POST /images/{}/tag", request -> {
                    onAll(request, path(request.argument(), "/tag"));
                    request.response().empty(201);
                })
                .add("DELETE /images/{}", request -> request.response().json(distinct(
                        onAll(request, path(request.argument(), "")).stream().flatMap(ImageRoutes::elements))
                        .toString()))
                .add("POST /images/prune", ImagePrune::answer)
                .add("POST /build/prune", ImageRoutes::pruneBuilds);
    }

    /** @throws HttpException 404 for a name that no image can have, since 'docker inspect' tries any name here */
    private static String path(String image, String action) throws HttpException {
        if (EngineRoute.of(EngineCall.request("", "DELETE", "/images/" + image)).isEmpty()) {
            throw new HttpException(404, "No such image: " + image);
        }
        return "/images/" + image + action;
    }

    static Stream<JsonElement> elements(EngineReply reply) {
        return reply.json() instanceof JsonArray array ? array.asList().stream() : Stream.empty();
    }

    private static JsonArray distinct(Stream<JsonElement> elements) {
        JsonArray array = new JsonArray();
        elements.distinct().forEach(array::add);
        return array;
    }

    private static List<EngineReply> onAll(Request request, String path) throws IOException {
        return EngineReplies.successes(EngineReplies.engines(request).ask(EngineRelay.request(request, "", path)));
    }

    private static void list(Request request) throws IOException {
        NodeEngines engines = NodeEngines.of(request.client());
        List<EngineReply> replies = engines.ask(EngineRelay.request(request, "", "/images/json"), EngineReplies.GRACE);
        if (replies.stream().noneMatch(EngineReply::isOk)
                && replies.stream().anyMatch(reply -> reply.status() != EngineReply.UNREACHABLE)) {
            throw EngineReplies.error(replies);
        }
        request.response().json(distinct(ImageList.of(engines, replies).stream()
                .sorted(Comparator.<JsonElement>comparingLong(image -> GoJson.number(image, "Created")).reversed())
                .map(JsonElement.class::cast)).toString());
    }

    /** Podman spells out the default registry, and Docker does not. */
    static List<String> names(JsonElement image, String key) {
        return GoJson.texts(image, key).stream().filter(name -> !name.startsWith("<none>"))
                .map(name -> name.replaceFirst("^docker\\.io/(library/)?", "")).toList();
    }

    /** Adds the names and the node of one copy. */
    static void merge(JsonObject image, JsonElement copy, EngineReply from) {
        for (String key : List.of("RepoTags", "RepoDigests")) {
            image.add(key, distinct(
                    Stream.concat(names(image, key).stream(), names(copy, key).stream()).map(JsonPrimitive::new)));
        }
        image.add("Nodes", distinct(
                Stream.concat(GoJson.list(image, "Nodes").stream(), Stream.of(new JsonPrimitive(from.nodeName())))));
    }

    /** The inspections of the nodes that have the newest image with this name. */
    private static List<EngineReply> holders(Request request, String image) throws IOException {
        EngineRequest.Builder inspection = EngineCall.request("", "GET", path(image, "/json"))
                .setVersion(request.version());
        List<EngineReply> replies = NodeEngines.of(request.client()).ask(inspection, EngineReplies.GRACE);
        JsonElement newest = ImageCopy.newest(replies).map(EngineReply::json)
                .orElseThrow(() -> new HttpException(404, "No such image: " + image));
        // Docker's answers come first, since clients expect its members.
        return replies.stream().filter(reply -> reply.isOk() && ImageCopy.isSame(reply.json(), newest))
                .sorted(Comparator.comparing(reply -> NodeEngines.kind(reply.node())))
                .toList();
    }

    private static void inspect(Request request) throws IOException {
        List<EngineReply> holders = holders(request, request.argument());
        JsonObject image = holders.getFirst().json().getAsJsonObject();
        holders.forEach(holder -> merge(image, holder.json(), holder));
        request.response().json(image.toString());
    }

    private static void passToHolder(Request request, String action) throws IOException {
        passToHolder(request, path(request.argument(), action), List.of(request.argument()));
    }

    private static void push(Request request) throws IOException {
        String tag = request.parameter("tag");
        passToHolder(request, path(request.argument(), "/push"),
                List.of(request.argument() + (tag.isEmpty() ? "" : ":" + tag)));
    }

    /** Passes the request to a node that has all these images. */
    private static void passToHolder(Request request, String path, List<String> images) throws IOException {
        List<String> nodes = null;
        for (String image : images) {
            List<String> holding = holders(request, image).stream().map(reply -> reply.node().getId()).toList();
            nodes = nodes == null ? holding : nodes.stream().filter(holding::contains).toList();
        }
        if (nodes == null || nodes.isEmpty()) {
            throw new HttpException(400, "no node has all of the images " + images + "; save them one by one");
        }
        EngineRelay.pass(request, EngineRelay.request(request, nodes.getFirst(), path));
    }

    private static void pruneBuilds(Request request) throws IOException {
        String deleted = "CachesDeleted";
        // Podman has no route for the cache of builds, and answers 404.
        List<EngineReply> replies =
                NodeEngines.of(request.client()).ask(EngineRelay.request(request, "", "/build/prune")).stream()
                        .filter(reply -> reply.status() != 404 && reply.status() != EngineReply.UNREACHABLE)
                        .toList();
        List<JsonElement> answers =
                replies.isEmpty() ? List.of()
                        : EngineReplies.successes(replies).stream().map(EngineReply::json).toList();
        JsonObject all = new JsonObject();
        all.add(deleted, distinct(answers.stream().flatMap(answer -> GoJson.list(answer, deleted).stream())));
        all.addProperty("SpaceReclaimed",
                answers.stream().mapToLong(answer -> GoJson.number(answer, "SpaceReclaimed")).sum());
        request.response().json(all.toString());
    }
}
