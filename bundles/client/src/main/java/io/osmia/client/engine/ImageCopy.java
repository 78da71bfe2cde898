package io.osmia.client.engine;

import com.google.gson.JsonElement;
import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.transport.Reconnection;
import io.osmia.wire.osmia.BaseImage;
import io.osmia.wire.osmia.ImageOutcome;
import io.osmia.wire.osmia.ImagesGrpc;
import io.osmia.wire.osmia.SpreadImageRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Copies an image to the nodes that lack it, without a registry. The caller sends it to one node, and the leader to the others. */
public final class ImageCopy {

    /** The best source of an image first: all copies pass the leader, and the archives of workers have to be checked. */
    public static final Comparator<Node> SOURCE_ORDER = Comparator
            .comparing((Node node) -> !node.getManagerStatus().getLeader())
            .thenComparing(node -> node.getRole() != NodeRole.MANAGER);

    public enum Result {
        COPIED,
        PRESENT,
        /** The node is unreachable, or has another architecture. */
        SKIPPED,
        FAILED
    }

    /** @param reason empty for a node that has the image now */
    public record Outcome(String node, Result result, String reason) {}

    /** The source of the image, in the format of {@code docker save}. It is only opened if no node can supply the image. */
    public interface Archive {
        InputStream open() throws IOException;
    }

    private ImageCopy() {}

    /** The inspection of the newest image with this name on any node. */
    public static Optional<EngineReply> newest(List<EngineReply> inspections) {
        return inspections.stream().filter(EngineReply::isOk)
                .max(Comparator.comparing(reply -> ImageVersions.created(reply.json())));
    }

    /**
     * Whether two inspections are of one image. Its id is the digest of its configuration, but with containerd's image store
     * that of its manifest, which even depends on the way by which it arrived.
     */
    public static boolean isSame(JsonElement one, JsonElement other) {
        return ImageVersions.isSame(ImageVersions.of(one), ImageVersions.of(other));
    }

    /** A digest of the files and settings of an image. Unlike its id, it does not depend on the time or the engine's store. */
    public static String contentDigest(JsonElement image) {
        return ImageVersions.of(image).getContentDigest();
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
        return copy(engines, name, image, archive, false);
    }

    /** As {@link #copy}, and the nodes keep this version under a tag of its own, to which services are then pinned. */
    public static List<Outcome> push(NodeEngines engines, String name, JsonElement image, Archive archive)
            throws IOException {
        return copy(engines, name, image, archive, true);
    }

    private static List<Outcome> copy(NodeEngines engines, String name, JsonElement image, Archive archive,
            boolean keepVersion) throws IOException {
        ImageLoad load = new ImageLoad(name, ImageVersions.of(image), Path.of(System.getProperty("java.io.tmpdir")));
        ImageSurvey survey = ImageSurvey.of(engines, name, load.image());
        NodeEngines lacking = engines.only(survey.lacking()::contains);
        Map<Node, Outcome> sent = survey.holders().isEmpty() ? sendToOne(lacking, load, archive) : Map.of();
        List<Outcome> outcomes = new ArrayList<>(survey.outcomes().values());
        outcomes.addAll(sent.values());
        NodeEngines rest = lacking.only(node -> !sent.containsKey(node));
        if (!survey.holders().isEmpty() || isCopied(sent)) {
            Optional<Map<String, ImageOutcome>> spread = spread(engines.only(
                    node -> !(sent.get(node) instanceof Outcome own) || own.result() == Result.COPIED), load,
                    keepVersion);
            if (spread.isPresent()) {
                rest.nodes().forEach(node -> outcomes.add(outcome(node, spread.get().get(node.getId()))));
            } else if (!rest.nodes().isEmpty()) {
                outcomes.addAll(load.fromTrusted(rest, archive).values());
            }
        }
        outcomes.sort(Comparator.comparing(Outcome::node));
        return outcomes;
    }

    /** Tries the nodes until one has the image: first those that need the least, and of these the leader and the managers. */
    private static Map<Node, Outcome> sendToOne(NodeEngines lacking, ImageLoad load, Archive archive)
            throws IOException {
        Map<Node, BaseImage> shared = load.sharedLayers(lacking);
        Comparator<Node> order = Comparator.<Node>comparingInt(
                node -> -shared.getOrDefault(node, BaseImage.getDefaultInstance()).getLayers())
                .thenComparing(SOURCE_ORDER);
        Map<Node, Outcome> outcomes = new HashMap<>();
        for (Node node : lacking.nodes().stream().sorted(order).toList()) {
            outcomes.putAll(load.fromTrusted(lacking.only(node::equals), archive,
                    shared.containsKey(node) ? Map.of(node, shared.get(node)) : Map.of()));
            if (isCopied(outcomes)) {
                break;
            }
        }
        return outcomes;
    }

    private static boolean isCopied(Map<Node, Outcome> outcomes) {
        return outcomes.values().stream().anyMatch(outcome -> outcome.result() == Result.COPIED);
    }

    /** The outcomes by the ids of the nodes. Empty if the leader cannot do it, so that the caller has to send the image itself. */
    private static Optional<Map<String, ImageOutcome>> spread(NodeEngines engines, ImageLoad load,
            boolean keepVersion) {
        SpreadImageRequest request = SpreadImageRequest.newBuilder().setName(load.name()).setVersion(load.image())
                .addAllNodeIds(engines.nodes().stream().map(Node::getId).toList()).setKeepVersion(keepVersion).build();
        Supplier<Optional<Map<String, ImageOutcome>>> call = () -> {
            try {
                return Optional.of(ImagesGrpc.newBlockingStub(engines.channel()).spreadImage(request).getOutcomesMap());
            } catch (StatusRuntimeException e) {
                return switch (e.getStatus().getCode()) {
                    case FAILED_PRECONDITION, UNIMPLEMENTED -> Optional.empty();
                    default -> throw e;
                };
            }
        };
        try {
            return call.get();
        } catch (StatusRuntimeException e) {
            return Reconnection.after(e.getStatus(), call::get).orElseThrow(() -> e);
        }
    }

    /** For a node that lacked the image. It is present if an interrupted call has copied it. */
    private static Outcome outcome(Node node, @Nullable ImageOutcome reported) {
        if (reported == null) {
            return new Outcome(NodeName.of(node), Result.SKIPPED, "it has left the cluster");
        }
        return new Outcome(NodeName.of(node), switch (reported.getResult()) {
            case COPIED, PRESENT -> Result.COPIED;
            case SKIPPED -> Result.SKIPPED;
            case FAILED, UNRECOGNIZED -> Result.FAILED;
        }, reported.getReason());
    }

    /**
     * Podman loads an image without a registry in its name as {@code localhost/NAME}. This gives it the name that Docker
     * means, which an older image may have.
     */
    public static void restoreName(NodeEngines engines, Node node, String name) throws IOException {
        if (NodeEngines.kind(node).equals("podman")) {
            PodmanNames.rename(engines, node, name);
        }
    }
}
