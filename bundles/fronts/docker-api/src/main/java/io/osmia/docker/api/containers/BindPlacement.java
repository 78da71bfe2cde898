package io.osmia.docker.api.containers;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.client.NodeName;
import io.osmia.client.engine.NodeEngines;
import io.osmia.client.engine.NodePath;
import io.osmia.docker.api.routing.Request;
import io.osmia.http.HttpException;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.engine.PathState;
import io.osmia.wire.osmia.CreateContainerRequest;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Sends a new container to a node that has the sources of its bind mounts. Elsewhere the engine would make empty folders. */
final class BindPlacement {

    private static final String COMPOSE_LABEL = "com.docker.compose.project";

    private BindPlacement() {}

    static void constrain(Request request, JsonObject body, CreateContainerRequest.Builder wanted) throws IOException {
        List<String> paths = sources(GoJson.member(body, "HostConfig"));
        if (paths.isEmpty() || request.exchange().isFromTask()) { // a task means the files of its own node
            return;
        }
        NodeEngines engines = NodeEngines.of(request.client());
        if (engines.nodes().size() < 2) {
            return;
        }
        List<Node> common = new ArrayList<>(engines.nodes());
        List<String> places = new ArrayList<>();
        boolean file = false;
        for (String path : paths) {
            NodePath found = NodePath.ask(engines, path);
            if (found.holders().isEmpty()) {
                refuseMissingFile(path, found, wanted);
            } else if (found.holders().size() < found.states().size()) {
                common.retainAll(found.holders());
                places.add(
                        path + " is on " + String.join(" and ", found.holders().stream().map(NodeName::of).toList()));
                file |= !found.where(state -> state.kind() == PathState.Kind.FILE).isEmpty();
            }
        }
        // With constraints of its own, a container may be meant to get a new folder on another node.
        if (places.isEmpty() || (!file && wanted.getConstraintsCount() > 0)) {
            return;
        }
        if (common.isEmpty()) {
            throw new HttpException(400,
                    "the container's bind mounts must all exist on one node, but are on different nodes: "
                            + String.join(", ", places));
        }
        wanted.addConstraints(ImagePlacement.constraint(false,
                common.stream().map(Node::getId).limit(ImagePlacement.MOST_NODES).toList()));
    }

    private static void refuseMissingFile(String path, NodePath found, CreateContainerRequest.Builder wanted)
            throws HttpException {
        if (wanted.containsLabels(COMPOSE_LABEL) && PathState.isNameOfFile(path)
                && found.silent().stream().allMatch(NodeEngines::isDown)) {
            throw new HttpException(400, "no running node has the mounted file " + path
                    + "; copy it to one, or deploy with 'osmia stack up', which uploads it");
        }
    }

    private static List<String> sources(JsonElement host) {
        return Stream.concat(
                GoJson.texts(host, "Binds").stream().filter(bind -> bind.contains(":"))
                        .map(bind -> bind.split(":", 2)[0]),
                GoJson.list(host, "Mounts").stream().map(mount -> GoJson.text(mount, "Source")))
                .filter(source -> source.startsWith("/") && !PathState.isOfSystem(source)).distinct().toList();
    }
}
