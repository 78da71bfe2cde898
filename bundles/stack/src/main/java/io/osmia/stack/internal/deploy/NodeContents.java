package io.osmia.stack.internal.deploy;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import io.grpc.Status;
import io.osmia.client.OsmiaClient;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.NodeEngines;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.ExecutorNeed;
import io.osmia.model.ImageReference;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.TaskSpec;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The images, volumes and Compose projects in the engines of the nodes. A node that does not answer has none. */
public record NodeContents(OsmiaClient operator) {

    /** Also true if a node could run the task, and has no engine to ask. */
    public boolean mayHaveImage(TaskSpec task) {
        for (Node node : operator.nodes().list()) {
            if (NodeEngines.kind(node).isEmpty() && !NodeEngines.isDown(node)
                    && ExecutorNeed.of(task).choose(ExecutorClaims.of(node.getDescription().getEngine()))
                            .filter(ExecutorClaims::available).isPresent()) {
                return true;
            }
        }
        String image = task.getContainer().getImage();
        return !found("/images/" + (image.contains("@") ? ImageReference.localName(image) : image) + "/json").isEmpty();
    }

    boolean hasVolume(String name) {
        return !found("/volumes/" + name).isEmpty();
    }

    /** The name of a node with this Compose project. Nodes hide unmanaged containers, but show their networks and volumes. */
    Optional<String> nodeOfProject(String project) {
        for (String path : List.of("/networks", "/volumes", "/containers/json")) {
            for (EngineReply reply : found(path)) {
                List<JsonElement> objects =
                        reply.json() instanceof JsonArray all ? all.asList() : GoJson.list(reply.json(), "Volumes");
                if (objects.stream().map(object -> GoJson.member(object, "Labels"))
                        .anyMatch(labels -> GoJson.text(labels, "com.docker.compose.project").equals(project))) {
                    return Optional.of(reply.nodeName());
                }
            }
        }
        return Optional.empty();
    }

    private List<EngineReply> found(String path) {
        try {
            return NodeEngines.of(operator).ask(EngineCall.request("", "GET", path)).stream().filter(EngineReply::isOk)
                    .toList();
        } catch (IOException e) {
            throw Status.UNAVAILABLE.withDescription("cannot query the nodes for " + path + ": " + e.getMessage())
                    .asRuntimeException();
        }
    }
}
