package io.osmia.client.engine;

import io.osmia.client.engine.ImageCopy.Archive;
import io.osmia.client.engine.ImageCopy.Outcome;
import io.osmia.client.engine.ImageCopy.Result;
import io.osmia.model.FeatureLevel;
import io.osmia.model.ImageReference;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.BaseImage;
import io.osmia.wire.osmia.EngineRequest;
import io.osmia.wire.osmia.ImageVersion;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Loads an image into engines. Each gets only the layers that it lacks.
 *
 * @param folder for a temporary copy of the archive
 */
public record ImageLoad(String name, ImageVersion image, Path folder) {

    /** For an archive of the user or of a manager. Returns an outcome for each node. */
    public Map<Node, Outcome> fromTrusted(NodeEngines engines, Archive archive) throws IOException {
        return fromTrusted(engines, archive, sharedLayers(engines));
    }

    Map<Node, Outcome> fromTrusted(NodeEngines engines, Archive archive, Map<Node, BaseImage> shared)
            throws IOException {
        if (shared.isEmpty()) {
            return load(engines, BaseImage.getDefaultInstance(), archive);
        }
        try (SavedImage saved = SavedImage.read(archive, folder)) {
            return loadMissingLayers(engines, saved, shared);
        }
    }

    /** For an archive of a worker, which must not decide what other nodes run. Returns an outcome for each node. */
    public Map<Node, Outcome> fromUntrusted(NodeEngines engines, Archive archive) throws IOException {
        try (SavedImage saved = SavedImage.read(archive, folder)) {
            if (!saved.is(image)) {
                throw new IOException("the engine has saved another image");
            }
            return loadMissingLayers(engines, saved, sharedLayers(engines));
        }
    }

    /** Returns the nodes that have the image under this tag now. It is found by its id, since another push can take its name. */
    public List<Node> addTag(NodeEngines engines, ImageReference tag) throws IOException {
        Map<String, List<Node>> byId = engines.ask(EngineCall.request("", "GET", "/images/" + name + "/json")).stream()
                .filter(reply -> reply.isOk() && ImageVersions.isSame(ImageVersions.of(reply.json()), image))
                .collect(Collectors.groupingBy(reply -> GoJson.text(reply.json(), "Id"),
                        Collectors.mapping(EngineReply::node, Collectors.toList())));
        List<Node> tagged = new ArrayList<>();
        for (Map.Entry<String, List<Node>> copies : byId.entrySet()) {
            engines.only(copies.getValue()::contains)
                    .ask(EngineCall.request("", "POST", "/images/" + copies.getKey() + "/tag")
                            .addQuery(EngineCall.pair("repo", tag.repository()))
                            .addQuery(EngineCall.pair("tag", tag.tag())))
                    .stream().filter(EngineReply::isOk).forEach(reply -> tagged.add(reply.node()));
        }
        return tagged;
    }

    /** Empty if there is no room for the temporary copy, without which no layer can be left out. */
    Map<Node, BaseImage> sharedLayers(NodeEngines engines) {
        return SavedImage.fits(image.getSize(), folder) ? SharedLayers.of(engines, name, image.getLayersList())
                : Map.of();
    }

    /** A node that fails gets the whole image next, since it may have removed a layer meanwhile. */
    private Map<Node, Outcome> loadMissingLayers(NodeEngines engines, SavedImage saved, Map<Node, BaseImage> shared)
            throws IOException {
        Map<Node, Outcome> outcomes = new HashMap<>();
        for (BaseImage base : Set.copyOf(shared.values())) {
            outcomes.putAll(load(engines.only(node -> base.equals(shared.get(node))), base,
                    () -> saved.archive(name, base.getLayers())));
        }
        outcomes.values().removeIf(outcome -> outcome.result() != Result.COPIED);
        NodeEngines rest = engines.only(node -> !outcomes.containsKey(node));
        if (!rest.nodes().isEmpty()) {
            outcomes.putAll(load(rest, BaseImage.getDefaultInstance(), () -> saved.archive(name, 0)));
        }
        return outcomes;
    }

    private Map<Node, Outcome> load(NodeEngines engines, BaseImage base, Archive archive) throws IOException {
        Set<Node> misnamed = ConcurrentHashMap.newKeySet();
        Map<Node, String> unpacking = new ConcurrentHashMap<>();
        NodeEngines.Progress names = (node, message) -> {
            // With containerd's store this failure is only a line of the progress, and the image stays listed.
            if (GoJson.text(message, "stream").contains("Error unpacking image")) {
                unpacking.put(node, GoJson.text(message, "stream").strip());
            }
            if (GoJson.text(message, "stream").contains(" " + PodmanNames.LOCAL + name)) {
                misnamed.add(node);
            }
        };
        EngineRequest.Builder request = EngineCall.request("", "POST", "/images/load")
                .addQuery(EngineCall.pair("quiet", "1"))
                .setGzip(engines.nodes().stream().allMatch(ImageLoad::takesGzip));
        if (!base.getId().isEmpty()) {
            request.setBase(base);
        }
        Map<Node, Outcome> outcomes = new HashMap<>();
        try (InputStream in = request.getGzip() ? new GzipStream(archive.open()) : archive.open()) {
            for (EngineReply reply : engines.stream(request, in, names)) {
                if (unpacking.get(reply.node()) instanceof String failure) {
                    engines.only(reply.node()::equals).ask(EngineCall.request("", "DELETE", "/images/" + name));
                    outcomes.put(reply.node(), new Outcome(reply.nodeName(), Result.FAILED, failure));
                    continue;
                }
                if (reply.isOk() && misnamed.contains(reply.node())) {
                    PodmanNames.rename(engines, reply.node(), name);
                }
                outcomes.put(reply.node(),
                        new Outcome(reply.nodeName(), reply.isOk() ? Result.COPIED : Result.FAILED, reply.message()));
            }
        }
        return outcomes;
    }

    /** Podman 4.3 loads no compressed archive, and a node of the previous release does not decompress it. */
    private static boolean takesGzip(Node node) {
        return !NodeEngines.kind(node).equals("podman") || FeatureLevel.of(node) >= FeatureLevel.CURRENT;
    }
}
