package io.osmia.docker.api.containers;

import com.google.common.collect.Maps;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.NodeEngines;
import io.osmia.docker.api.json.Json;
import io.osmia.docker.api.routing.Request;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.EngineRequest;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The space that one node's engine uses.
 *
 * @param json the engine's answer to {@code GET /system/df}
 */
record DiskUsage(Node node, JsonObject json) {

    /** The sum of all nodes. An image is listed for each node on which it takes space. */
    static void answer(Request request) throws IOException {
        JsonObject all = Json.parse("{\"Images\":[],\"Containers\":[],\"Volumes\":[],\"BuildCache\":[]}");
        List<DiskUsage> nodes = of(NodeEngines.of(request.client()), EngineRelay.request(request, "", "/system/df"));
        for (DiskUsage usage : nodes) {
            all.keySet().forEach(kind -> GoJson.list(all, kind).addAll(GoJson.list(usage.json, kind)));
        }
        all.addProperty("LayersSize", nodes.stream().mapToLong(DiskUsage::layersSize).sum());
        request.response().json(all.toString());
    }

    /** Leaves out the nodes that do not answer. */
    static List<DiskUsage> of(NodeEngines engines, EngineRequest.Builder request) throws IOException {
        Map<Node, EngineReply> lists = answers(engines, EngineCall.request("", "GET", "/images/json"));
        List<DiskUsage> nodes = new ArrayList<>();
        answers(engines.only(lists::containsKey), request).forEach((node, reply) -> {
            nodes.add(new DiskUsage(node, reply.json().getAsJsonObject()));
            nodes.getLast().complete(Objects.requireNonNull(lists.get(node)));
        });
        return nodes;
    }

    private static Map<Node, EngineReply> answers(NodeEngines engines, EngineRequest.Builder request)
            throws IOException {
        List<EngineReply> replies =
                engines.ask(request).stream().filter(reply -> reply.status() != EngineReply.UNREACHABLE).toList();
        return Maps.uniqueIndex(replies.isEmpty() ? replies : EngineReplies.successes(replies), EngineReply::node);
    }

    /** Podman has an entry for each tag, without name and labels, so images are taken from the list and get the figures. */
    private void complete(EngineReply imageList) {
        Map<String, JsonElement> figures = new HashMap<>();
        images().forEach(image -> figures.put(digits(image), image));
        JsonArray images = new JsonArray();
        ImageRoutes.elements(imageList).map(JsonElement::getAsJsonObject).forEach(image -> {
            if (figures.remove(digits(image)) instanceof JsonElement used) {
                List.of("Containers", "Size", "SharedSize").forEach(key -> image.add(key, GoJson.member(used, key)));
                image.add("VirtualSize", image.get("Size"));
                images.add(image);
            }
        });
        json.add("Images", images);
        GoJson.array(json, "Volumes").asList()
                .replaceAll(volume -> new LocalVolumes.Copy(node, volume.getAsJsonObject()).shown());
        GoJson.list(json, "Containers").forEach(container -> GoJson.array(container.getAsJsonObject(), "Names").asList()
                .replaceAll(name -> new JsonPrimitive(name.getAsString().replaceFirst("^/?", "/"))));
    }

    /** The id of an image without its algorithm. */
    static String digits(JsonElement image) {
        return GoJson.text(image, "Id").replace("sha256:", "");
    }

    List<JsonElement> images() {
        return GoJson.list(json, "Images");
    }

    /** Bytes that the image shares with no other. */
    static long ownSize(JsonElement image) {
        return GoJson.number(image, "Size") - Math.max(0, GoJson.number(image, "SharedSize"));
    }

    /** Podman 4.3 answers 0. */
    private long layersSize() {
        long told = GoJson.number(json, "LayersSize");
        return told > 0 ? told : images().stream().mapToLong(DiskUsage::ownSize).sum();
    }
}
