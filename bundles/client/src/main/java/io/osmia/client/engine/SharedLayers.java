package io.osmia.client.engine;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.grpc.Context;
import io.osmia.model.FeatureLevel;
import io.osmia.wire.engine.EngineInfo;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.BaseImage;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Finds out how many of an image's first layers an engine has, and so need not get again. */
final class SharedLayers {

    /** Each one costs a request. Earlier builds of the image come first, and then the newest others. */
    private static final int MOST_CANDIDATES = 8;

    private static final int NODES_AT_ONCE = 16;

    private SharedLayers() {}

    /** For each node that has some layers. The id is only set for containerd's image store, which needs each layer in the archive. */
    static Map<Node, BaseImage> of(NodeEngines engines, String name, List<String> layers) {
        Context caller = Context.current();
        return engines.nodes().stream()
                .gather(Gatherers.mapConcurrent(NODES_AT_ONCE, node -> {
                    Context former = caller.attach();
                    try {
                        return Map.entry(node, base(engines.only(node::equals), name, layers));
                    } finally {
                        caller.detach(former);
                    }
                }))
                .filter(entry -> entry.getValue().getLayers() > 0)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static BaseImage base(NodeEngines engine, String name, List<String> wanted) {
        if (!(get(engine, "/images/json") instanceof JsonArray images) || images.isEmpty()) {
            return BaseImage.getDefaultInstance();
        }
        // Podman has no containerd, and takes half a second for its info.
        JsonElement info =
                NodeEngines.kind(engine.nodes().getFirst()).equals("podman") ? new JsonObject() : get(engine, "/info");
        if (!info.isJsonObject()) {
            return BaseImage.getDefaultInstance();
        }
        if (!EngineInfo.hasContainerdStore(info)) {
            return closest(engine, images, name, wanted).clearId().build();
        }
        // A node of the previous release does not add the layers.
        return FeatureLevel.of(engine.nodes().getFirst()) < FeatureLevel.CURRENT ? BaseImage.getDefaultInstance()
                : closest(engine, images, name, wanted).build();
    }

    private static BaseImage.Builder closest(NodeEngines engine, JsonArray images, String name, List<String> wanted) {
        String repository = name.replaceFirst(":[^/]*$", "") + ":";
        List<JsonElement> candidates = images.asList().stream()
                .sorted(Comparator
                        .comparing((JsonElement other) -> GoJson.texts(other, "RepoTags").stream()
                                .anyMatch(tag -> tag.contains(repository)))
                        .thenComparing(other -> GoJson.number(other, "Created")).reversed())
                .limit(MOST_CANDIDATES).toList();
        BaseImage.Builder best = BaseImage.newBuilder();
        for (JsonElement candidate : candidates) {
            String id = GoJson.text(candidate, "Id");
            List<String> present = ImageVersions.layers(get(engine, "/images/" + id + "/json"));
            int mismatch = Arrays.mismatch(wanted.toArray(), present.toArray());
            int shared = mismatch < 0 ? wanted.size() : mismatch;
            if (shared > best.getLayers()) {
                best.setId(id).setLayers(shared);
            }
            if (shared > 0 && shared >= wanted.size() - 1) {
                break;
            }
        }
        return best;
    }

    /** Null if the node fails; the copy then reports why. */
    private static JsonElement get(NodeEngines engine, String path) {
        try {
            EngineReply reply = engine.ask(EngineCall.request("", "GET", path)).getFirst();
            return reply.isOk() ? reply.json() : JsonNull.INSTANCE;
        } catch (IOException e) {
            return JsonNull.INSTANCE;
        }
    }
}
