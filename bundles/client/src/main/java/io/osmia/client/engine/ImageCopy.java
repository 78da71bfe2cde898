package io.osmia.client.engine;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import io.osmia.model.ImageReference;
import io.osmia.model.Sha256;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.Node;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Copies an image to the nodes that lack it, without a registry. */
public final class ImageCopy {

    /** The names of architectures in images, by their names in nodes where they differ. */
    private static final Map<String, String> ARCHITECTURES = Map.of("x86_64", "amd64", "aarch64", "arm64");

    /** The members of an image's configuration. Engines differ in the empty ones that they show. */
    private static final List<String> SETTINGS =
            List.of("Cmd", "Entrypoint", "Env", "ExposedPorts", "Healthcheck", "Labels",
                    "OnBuild", "Shell", "StopSignal", "User", "Volumes", "WorkingDir");

    /** Podman puts this before a name without a registry when it builds or loads an image, and writes it into archives. */
    private static final String LOCAL = "localhost/";

    private static final int SHORTEST_DIGEST = 12;

    public enum Result {
        COPIED,
        PRESENT,
        /** The node is unreachable, or has another architecture. */
        SKIPPED,
        FAILED
    }

    /** @param reason empty for a node that has the image now */
    public record Outcome(String node, Result result, String reason) {}

    /** The source of the image, in the format of {@code docker save}. It is only opened if a node lacks the image. */
    public interface Archive {
        InputStream open() throws IOException;
    }

    private ImageCopy() {}

    /** The inspection of the newest image with this name on any node. */
    public static Optional<EngineReply> newest(List<EngineReply> inspections) {
        return inspections.stream().filter(EngineReply::isOk)
                .max(Comparator.comparing(reply -> created(reply.json())));
    }

    /**
     * Whether two inspections are of one image. Its id is the digest of its configuration, but with containerd's image store
     * that of its manifest, which even depends on the way by which it arrived.
     */
    public static boolean isSame(JsonElement one, JsonElement other) {
        return GoJson.text(one, "Id").equals(GoJson.text(other, "Id"))
                || (created(one).equals(created(other)) && content(one).equals(content(other)));
    }

    /** A digest of the files and settings of an image. Unlike its id, it does not depend on the time or the engine's store. */
    public static String contentDigest(JsonElement image) {
        return HexFormat.of().formatHex(Sha256.of(content(image).toString().getBytes(StandardCharsets.UTF_8)));
    }

    private static List<Object> content(JsonElement image) {
        JsonElement config = GoJson.member(image, "Config");
        return List.of(GoJson.text(image, "Architecture"),
                GoJson.texts(GoJson.member(image, "RootFS"), "Layers"),
                SETTINGS.stream().map(key -> GoJson.member(config, key))
                        .map(value -> value.toString().matches("\"\"|\\[]|\\{}") ? JsonNull.INSTANCE : value).toList());
    }

    /** Engines write the time with different zones and numbers of digits. */
    private static Instant created(JsonElement image) {
        try {
            return OffsetDateTime.parse(GoJson.text(image, "Created")).toInstant();
        } catch (DateTimeParseException absent) {
            return Instant.MIN;
        }
    }

    /** The image on this node. Closing the stream ends the request. */
    public static Archive onNode(NodeEngines engines, Node node, String name) {
        return () -> {
            EngineCall call = EngineCall.open(engines.channel(),
                    EngineCall.request(node.getId(), "GET", "/images/" + name + "/get"));
            if (call.answer().getStatus() != 200) {
                try (call) {
                    throw new IOException(new EngineReply(node, call.answer().getStatus(), call.text()).message());
                }
            }
            return new FilterInputStream(call.body()) {
                @Override
                public void close() {
                    call.close();
                }
            };
        };
    }

    /**
     * Returns an outcome for each node, by name.
     *
     * @param image the engine's inspection of the image
     */
    public static List<Outcome> copy(NodeEngines engines, String name, JsonElement image, Archive archive)
            throws IOException {
        List<Outcome> outcomes = new ArrayList<>();
        List<Node> lacking = new ArrayList<>();
        for (EngineReply reply : engines.ask(EngineCall.request("", "GET", "/images/" + name + "/json"))) {
            String architecture = reply.node().getDescription().getPlatform().getArchitecture();
            if (reply.isOk() && (isSame(reply.json(), image) || isSameByTag(name, reply.json(), image))) {
                if (NodeEngines.kind(reply.node()).equals("podman")
                        && GoJson.texts(reply.json(), "RepoTags").contains(LOCAL + name)) {
                    addDockerName(engines, reply.node(), name);
                }
                outcomes.add(new Outcome(reply.nodeName(), Result.PRESENT, ""));
            } else if (reply.status() == EngineReply.UNREACHABLE) {
                outcomes.add(new Outcome(reply.nodeName(), Result.SKIPPED, reply.message()));
            } else if (isOtherArchitecture(architecture, GoJson.text(image, "Architecture"))) {
                outcomes.add(new Outcome(reply.nodeName(), Result.SKIPPED, "its architecture is " + architecture));
            } else {
                lacking.add(reply.node());
            }
        }
        if (!lacking.isEmpty()) {
            outcomes.addAll(loadMissingLayers(engines.only(lacking::contains), name, image, archive));
        }
        outcomes.sort(Comparator.comparing(Outcome::node));
        return outcomes;
    }

    /**
     * Podman's inspection lacks some settings, such as the health check. A tag that begins the {@link #contentDigest} vouches for
     * them.
     */
    private static boolean isSameByTag(String name, JsonElement copy, JsonElement image) {
        String tag = name.substring(name.lastIndexOf(':') + 1);
        return tag.length() >= SHORTEST_DIGEST && contentDigest(image).startsWith(tag)
                && created(copy).equals(created(image));
    }

    /** A node that fails gets the whole image next, since it may have removed a layer meanwhile. */
    private static List<Outcome> loadMissingLayers(NodeEngines engines, String name, JsonElement image, Archive archive)
            throws IOException {
        Map<Node, Integer> shared = SavedImage.fits(GoJson.number(image, "Size"))
                ? SharedLayers.of(engines, name, image)
                : Map.of();
        if (shared.isEmpty()) {
            return load(engines, name, archive);
        }
        try (InputStream in = archive.open(); SavedImage saved = new SavedImage(in)) {
            List<Outcome> outcomes = new ArrayList<>();
            Set<Node> lacking = new HashSet<>(engines.nodes());
            for (int layers : Set.copyOf(shared.values())) {
                NodeEngines group = engines.only(node -> shared.getOrDefault(node, 0) == layers);
                List<Outcome> ofGroup = load(group, name, () -> saved.without(layers));
                for (int i = 0; i < ofGroup.size(); i++) {
                    if (ofGroup.get(i).result() == Result.COPIED) {
                        outcomes.add(ofGroup.get(i));
                        lacking.remove(group.nodes().get(i));
                    }
                }
            }
            if (!lacking.isEmpty()) {
                outcomes.addAll(load(engines.only(lacking::contains), name, () -> saved.without(0)));
            }
            return outcomes;
        }
    }

    /** Returns the outcomes in the order of the nodes. */
    private static List<Outcome> load(NodeEngines engines, String name, Archive archive) throws IOException {
        Set<Node> misnamed = ConcurrentHashMap.newKeySet();
        Map<Node, String> unpacking = new ConcurrentHashMap<>();
        NodeEngines.Progress names = (node, message) -> {
            // With containerd's store this failure is only a line of the progress, and the image stays listed.
            if (GoJson.text(message, "stream").contains("Error unpacking image")) {
                unpacking.put(node, GoJson.text(message, "stream").strip());
            }
            if (GoJson.text(message, "stream").contains(" " + LOCAL + name)) {
                misnamed.add(node);
            }
        };
        List<Outcome> outcomes = new ArrayList<>();
        // Podman 4.3 fails to load any compressed archive.
        boolean compresses = engines.nodes().stream().noneMatch(node -> NodeEngines.kind(node).equals("podman"));
        try (InputStream in = compresses ? new GzipStream(archive.open()) : archive.open()) {
            for (EngineReply reply : engines.stream(
                    EngineCall.request("", "POST", "/images/load").addQuery(EngineCall.pair("quiet", "1")), in,
                    names)) {
                if (unpacking.get(reply.node()) instanceof String failure) {
                    engines.only(reply.node()::equals).ask(EngineCall.request("", "DELETE", "/images/" + name));
                    outcomes.add(new Outcome(reply.nodeName(), Result.FAILED, failure));
                    continue;
                }
                if (reply.isOk() && misnamed.contains(reply.node())) {
                    rename(engines, reply.node(), name);
                }
                outcomes.add(
                        new Outcome(reply.nodeName(), reply.isOk() ? Result.COPIED : Result.FAILED, reply.message()));
            }
        }
        return outcomes;
    }

    /**
     * Podman loads an image without a registry in its name as {@code localhost/NAME}. This gives it the name that Docker
     * means, which an older image may have.
     */
    public static void restoreName(NodeEngines engines, Node node, String name) throws IOException {
        if (NodeEngines.kind(node).equals("podman")) {
            rename(engines, node, name);
        }
    }

    private static void rename(NodeEngines engines, Node node, String name) throws IOException {
        if (addDockerName(engines, node, name)) {
            engines.only(node::equals).ask(EngineCall.request("", "DELETE", "/images/" + LOCAL + name));
        }
    }

    /** Returns whether {@code localhost/NAME} has the name that tasks look for now. */
    private static boolean addDockerName(NodeEngines engines, Node node, String name) throws IOException {
        Optional<ImageReference> image =
                ImageReference.parse(name).filter(parsed -> parsed.domain().equals("docker.io"));
        if (image.isEmpty() || name.startsWith("docker.io/")) {
            return false;
        }
        return engines.only(node::equals).ask(EngineCall.request("", "POST", "/images/" + LOCAL + name + "/tag")
                .addQuery(EngineCall.pair("repo", image.get().repository()))
                .addQuery(EngineCall.pair("tag", image.get().tag()))).getFirst().isOk();
    }

    private static boolean isOtherArchitecture(String node, String image) {
        String known = ARCHITECTURES.getOrDefault(node, node);
        return ARCHITECTURES.containsValue(known) && !image.isEmpty() && !known.equals(image);
    }
}
