package io.osmia.client.engine;

import io.osmia.client.NodeName;
import io.osmia.client.engine.ImageCopy.Outcome;
import io.osmia.client.engine.ImageCopy.Result;
import io.osmia.wire.osmia.ImageVersion;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Which nodes have an image.
 *
 * @param others the nodes that have another image of this name
 * @param lacking the nodes that can take the image, including {@code others}
 * @param skipped the nodes that cannot take it, with the reasons; includes {@code unreachable}
 */
public record ImageSurvey(List<Node> holders, List<Node> others, List<Node> lacking, List<Node> unreachable,
        Map<Node, String> skipped) {

    /** The names of architectures in images, by their names in nodes where they differ. */
    private static final Map<String, String> ARCHITECTURES = Map.of("x86_64", "amd64", "aarch64", "arm64");

    public static ImageSurvey of(NodeEngines engines, String name, ImageVersion image) throws IOException {
        ImageSurvey survey = new ImageSurvey(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(),
                new HashMap<>());
        for (EngineReply reply : engines.ask(EngineCall.request("", "GET", "/images/" + name + "/json"))) {
            String architecture = reply.node().getDescription().getPlatform().getArchitecture();
            if (reply.isOk() && isCopy(name, ImageVersions.of(reply.json()), image)) {
                PodmanNames.complete(engines, reply, name);
                survey.holders.add(reply.node());
            } else if (reply.status() == EngineReply.UNREACHABLE) {
                survey.unreachable.add(reply.node());
                survey.skipped.put(reply.node(), reply.message());
            } else if (isOtherArchitecture(architecture, image.getArchitecture())) {
                survey.skipped.put(reply.node(), "its architecture is " + architecture);
            } else {
                survey.lacking.add(reply.node());
                if (reply.isOk()) {
                    survey.others.add(reply.node());
                }
            }
        }
        return survey;
    }

    private static boolean isCopy(String name, ImageVersion found, ImageVersion image) {
        return ImageVersions.isSame(found, image) || ImageVersions.isSameByTag(name, found, image);
    }

    private static boolean isOtherArchitecture(String node, String image) {
        String known = ARCHITECTURES.getOrDefault(node, node);
        return ARCHITECTURES.containsValue(known) && !image.isEmpty() && !known.equals(image);
    }

    /** The outcomes of the nodes that need no copy. */
    public Map<Node, Outcome> outcomes() {
        Map<Node, Outcome> outcomes = new HashMap<>();
        holders.forEach(node -> outcomes.put(node, new Outcome(NodeName.of(node), Result.PRESENT, "")));
        skipped.forEach((node, reason) -> outcomes.put(node, new Outcome(NodeName.of(node), Result.SKIPPED, reason)));
        return outcomes;
    }
}
