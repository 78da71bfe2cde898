package io.osmia.docker.api.containers;

import com.google.gson.JsonArray;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.NodeEngines;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Routes;
import io.osmia.http.HttpException;
import io.osmia.model.ContainerTasks;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.Container;
import io.osmia.wire.osmia.EngineOutcome;
import io.osmia.wire.osmia.RemoveContainerRequest;
import io.osmia.wire.osmia.RenameContainerRequest;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The routes that give and take the names of containers: create, rename, remove and prune. */
final class LifecycleRoutes {

    private LifecycleRoutes() {}

    static void addTo(Routes routes) {
        routes.add("POST /containers/create", request -> new ContainerCreation(request).answer())
                .add("POST /containers/{}/rename", LifecycleRoutes::rename)
                .add("POST /containers/prune", LifecycleRoutes::prune)
                .add("DELETE /containers/{}", LifecycleRoutes::remove);
    }

    private static void rename(Request request) throws IOException {
        ClusterContainers containers = new ClusterContainers(request);
        Container container = containers.inEngine(request.argument());
        if (!ClusterContainers.isOwn(container)) {
            ContainerRoutes.change(request, container, "/rename");
            return;
        }
        EngineOutcome outcome = containers.call(leader -> leader.renameContainer(RenameContainerRequest.newBuilder()
                .setTaskId(container.getTaskId()).setName(request.parameter("name").replaceFirst("^/", "")).build()));
        if (ContainerTasks.isRefusal(outcome)) {
            throw new HttpException(outcome.getStatus(), outcome.getMessage());
        }
        request.response().empty(204);
    }

    private static void remove(Request request) throws IOException {
        ClusterContainers containers = new ClusterContainers(request);
        Container container = containers.get(request.argument(), true);
        boolean unreachable = container.getEngine().getState().equals(ContainerTasks.UNREACHABLE);
        if (ClusterContainers.isOwn(container)
                && (!ClusterContainers.isInEngine(container) || (unreachable && request.flag("force")))) {
            containers.call(leader -> leader
                    .removeContainer(RemoveContainerRequest.newBuilder().setTaskId(container.getTaskId()).build()));
            request.response().empty(204);
            return;
        }
        try {
            ContainerRoutes.change(request, container, ""); // a node that has just returned answers before it reports
        } catch (HttpException e) {
            throw unreachable && e.status() == 503 && ClusterContainers.isOwn(container)
                    ? new HttpException(503, e.getMessage()
                            + "; with --force the name is free at once, and the node removes the container when it returns")
                    : e;
        }
    }

    /** Asks only the nodes with containers of this API, which are the only ones that a node prunes. */
    private static void prune(Request request) throws IOException {
        request.filters("label", "label!", "until");
        ClusterContainers containers = new ClusterContainers(request);
        Set<String> nodes = containers.list(true).stream()
                .filter(container -> ClusterContainers.isOwn(container) && container.getProblem().isEmpty())
                .map(Container::getNodeId)
                .collect(Collectors.toSet());
        List<EngineReply> replies = NodeEngines.of(request.client()).only(node -> nodes.contains(node.getId()))
                .ask(EngineRelay.request(request, "", "/containers/prune"));
        JsonArray deleted = new JsonArray();
        long bytes = 0;
        for (EngineReply reply : replies.isEmpty() ? replies : EngineReplies.successes(replies)) {
            for (String id : GoJson.texts(reply.json(), "ContainersDeleted")) {
                deleted.add(id);
                containers.refresh(reply.node().getId(), id);
            }
            bytes += GoJson.number(reply.json(), "SpaceReclaimed");
        }
        request.response().json("{\"ContainersDeleted\":" + deleted + ",\"SpaceReclaimed\":" + bytes + "}");
    }
}
