package io.osmia.client.engine;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import io.osmia.wire.engine.EngineInfo;
import io.osmia.wire.engine.GoJson;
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

    /** The number of layers for each node that has some. */
    static Map<Node, Integer> of(NodeEngines engines, String name, JsonElement image) {
        return engines.nodes().stream()
                .gather(Gatherers.mapConcurrent(NODES_AT_ONCE,
                        node -> Map.entry(node, count(engines.only(node::equals), name, layers(image)))))
                .filter(entry -> entry.getValue() > 0)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Zero for Docker with containerd's image store, which needs each layer in the archive. */
    private static int count(NodeEngines engine, String name, List<String> wanted) {
        if (!(get(engine, "/images/json") instanceof JsonArray images) || images.isEmpty()
                || !hasLayerStore(get(engine, "/info"))) {
            return 0;
        }
        String repository = name.replaceFirst(":[^/]*$", "") + ":";
        List<JsonElement> candidates = images.asList().stream()
                .sorted(Comparator
                        .comparing((JsonElement other) -> GoJson.texts(other, "RepoTags").stream()
                                .anyMatch(tag -> tag.contains(repository)))
                        .thenComparing(other -> GoJson.number(other, "Created")).reversed())
                .limit(MOST_CANDIDATES).toList();
        int most = 0;
        for (JsonElement candidate : candidates) {
            List<String> present = layers(get(engine, "/images/" + GoJson.text(candidate, "Id") + "/json"));
            int mismatch = Arrays.mismatch(wanted.toArray(), present.toArray());
            most = Math.max(most, mismatch < 0 ? wanted.size() : mismatch);
            if (most > 0 && most >= wanted.size() - 1) {
                break;
            }
        }
        return most;
    }

    private static boolean hasLayerStore(JsonElement info) {
        return info.isJsonObject() && !EngineInfo.hasContainerdStore(info);
    }

    private static List<String> layers(JsonElement image) {
        return GoJson.texts(GoJson.member(image, "RootFS"), "Layers");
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
