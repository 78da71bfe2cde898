package io.osmia.docker.api.containers;

import io.osmia.client.NodeName;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.ImageCopy;
import io.osmia.client.engine.NodeEngines;
import io.osmia.http.HttpException;
import io.osmia.settings.HostAccessLabels;
import io.osmia.settings.HostAccessRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The node of a build. It is the same one each time, which has the cache of earlier builds and the session of BuildKit. */
record BuildNode(NodeEngines engines, Node node) {

    /** The build argument with which classic Swarm chose the node of a build. */
    static final String ARGUMENT = "constraint:node";

    static final String CLASSIC = "set DOCKER_BUILDKIT=0 for the classic builder";

    /** @param argument the value of {@link #ARGUMENT}; may be empty */
    static BuildNode of(NodeEngines engines, String argument) throws HttpException {
        String named = argument.replaceFirst("^=", "");
        return new BuildNode(engines, engines.nodes().stream()
                .filter(node -> named.isEmpty()
                        ? !NodeEngines.isDown(node) && node.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE
                        : NodeName.of(node).equals(named))
                .min(Comparator.comparing(NodeEngines::kind))
                .orElseThrow(() -> new HttpException(400, "no " + (named.isEmpty() ? "active node" : "node " + named)
                        + " has an engine for this build; see 'docker info'")));
    }

    static BuildNode forBuildKit(NodeEngines engines) throws HttpException {
        BuildNode builder = of(engines, "");
        if (!NodeEngines.kind(builder.node).equals("docker")) {
            throw new HttpException(501, "no active node has Docker, which BuildKit needs; " + CLASSIC);
        }
        return builder;
    }

    /** A client opens its session before it sends the arguments of the build. */
    BuildNode requireNamed(String argument) throws HttpException {
        if (!argument.isEmpty() && !argument.replaceFirst("^=", "").equals(NodeName.of(node))) {
            throw new HttpException(400,
                    "BuildKit builds on node " + NodeName.of(node) + "; to choose another one, " + CLASSIC);
        }
        return this;
    }

    /** Checks the options of BuildKit's frontend, which the node passes on unread. */
    void check(Map<String, String> options) throws HttpException {
        requireNamed(options.getOrDefault("build-arg:" + ARGUMENT, ""));
        String shm = options.getOrDefault("shm-size", "");
        Optional<String> refusal = !shm.matches("\\d{1,18}") ? Optional.empty()
                : HostAccessLabels.refusalOf(
                        HostAccessRequest.ofBuild(List.of(EngineCall.pair("shmsize", shm))).needed(),
                        HostAccessLabels.entries(node.getDescription().getEngine()
                                .getLabelsOrDefault(HostAccessLabels.nodeLabel(NodeEngines.kind(node)), "")));
        if (refusal.isPresent()) {
            throw new HttpException(403,
                    "node " + NodeName.of(node) + ": " + refusal.get());
        }
    }

    /**
     * Copies a result to the other nodes, which would otherwise run their older image of this name. Has no outcomes if the
     * build has only written a file.
     */
    List<ImageCopy.Outcome> distribute(String name) throws IOException {
        EngineReply image =
                engines.only(node::equals).ask(EngineCall.request("", "GET", "/images/" + name + "/json")).getFirst();
        if (image.status() == 404) {
            return List.of();
        }
        List<ImageCopy.Outcome> outcomes = ImageCopy.copy(engines, name,
                EngineReplies.successes(List.of(image)).getFirst().json(), ImageCopy.onNode(engines, node, name));
        for (ImageCopy.Outcome outcome : outcomes) {
            if (outcome.result() == ImageCopy.Result.FAILED) {
                throw new HttpException(500, name + " was built on " + NodeName.of(node) + ", but not copied to "
                        + outcome.node() + ": " + outcome.reason());
            }
        }
        return outcomes;
    }
}
