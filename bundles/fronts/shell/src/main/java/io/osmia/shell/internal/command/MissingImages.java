package io.osmia.shell.internal.command;

import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.NodeEngines;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.ExecutorNeed;
import io.osmia.settings.Schedule;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The images of one command that their registries do not have. Thread-safe. */
public final class MissingImages {

    private final Set<String> images = ConcurrentHashMap.newKeySet();

    public void add(String image) {
        images.add(image);
    }

    /** Why no task of the service can start; empty if none has to now, or if a node may have the image. */
    public Optional<String> obstacle(OsmiaClient client, ServiceSpec spec) {
        String image = spec.getTask().getContainer().getImage();
        boolean idle = Schedule.isPeriodic(spec) || (spec.hasReplicated() && spec.getReplicated().getReplicas() == 0);
        return images.contains(image) && !idle && allNodesLack(client, ExecutorNeed.of(spec.getTask()), image)
                ? Optional
                        .of("neither the registry nor a node has the image " + image
                                + "; correct its name, or copy it with 'osmia image push'")
                : Optional.empty();
    }

    private static boolean allNodesLack(OsmiaClient client, ExecutorNeed need, String image) {
        try {
            List<Node> nodes = client.nodes().list().stream()
                    .filter(node -> !NodeEngines.isDown(node)
                            && need.choose(ExecutorClaims.of(node.getDescription().getEngine()))
                                    .filter(ExecutorClaims::available).isPresent())
                    .toList();
            return nodes.stream().noneMatch(node -> NodeEngines.kind(node).isEmpty())
                    && new NodeEngines(client.channel(), nodes)
                            .ask(EngineCall.request("", "GET", "/images/" + image + "/json"))
                            .stream().allMatch(reply -> reply.status() == 404);
        } catch (IOException | StatusRuntimeException unknown) {
            return false; // for example, the caller may not ask engines; the nodes' own pulls then decide
        }
    }
}
