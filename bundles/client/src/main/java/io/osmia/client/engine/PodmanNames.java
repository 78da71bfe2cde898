package io.osmia.client.engine;

import io.osmia.model.ImageReference;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.util.Optional;

/** Podman builds and loads an image without a registry in its name as {@code localhost/NAME}. Tasks look for the name that Docker means. */
final class PodmanNames {

    static final String LOCAL = "localhost/";

    private PodmanNames() {}

    /** Adds Docker's name to an image that the user has built or loaded. */
    static void complete(NodeEngines engines, EngineReply inspection, String name) throws IOException {
        if (NodeEngines.kind(inspection.node()).equals("podman")
                && GoJson.texts(inspection.json(), "RepoTags").contains(LOCAL + name)) {
            addDockerName(engines, inspection.node(), name);
        }
    }

    /** Replaces {@code localhost/NAME} with Docker's name, which an older image may have. */
    static void rename(NodeEngines engines, Node node, String name) throws IOException {
        if (addDockerName(engines, node, name)) {
            engines.only(node::equals).ask(EngineCall.request("", "DELETE", "/images/" + LOCAL + name));
        }
    }

    /** Returns whether the image has that name now. */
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
}
