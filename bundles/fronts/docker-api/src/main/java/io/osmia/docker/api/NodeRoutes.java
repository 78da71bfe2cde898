package io.osmia.docker.api;

import com.google.gson.JsonObject;
import io.osmia.client.OsmiaClient;
import io.osmia.docker.api.json.Json;
import io.osmia.docker.api.json.SpecMerge;
import io.osmia.docker.api.routing.Filters;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Routes;
import io.osmia.http.HttpException;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.RemoveNodeRequest;
import io.osmia.wire.swarmkit.UpdateNodeRequest;
import io.osmia.wire.swarmkit.Version;
import java.io.IOException;
import java.util.List;

final class NodeRoutes {

    private NodeRoutes() {}

    static void addTo(Routes routes) {
        routes.add("GET /nodes", NodeRoutes::list)
                .add("GET /nodes/{}", request -> request.response().object(request.object(OsmiaClient::nodes)))
                .add("POST /nodes/{}/update", NodeRoutes::update)
                .add("DELETE /nodes/{}", NodeRoutes::remove);
    }

    private static void list(Request request) throws IOException {
        Filters filters = request.filters("id", "name", "label", "node.label", "role", "membership");
        request.response().list(request.control().listNodes(ListNodesRequest.newBuilder()
                .setFilters(ListNodesRequest.Filters.newBuilder()
                        .addAllIdPrefixes(filters.get("id"))
                        .addAllNamePrefixes(filters.get("name"))
                        .putAllLabels(filters.labels("label"))
                        .putAllNodeLabels(filters.labels("node.label"))
                        .addAllRolesValue(filters.numbers("role", NodeRole.getDescriptor()))
                        .addAllMembershipsValue(filters.numbers("membership", NodeSpec.Membership.getDescriptor())))
                .build()).getNodesList());
    }

    private static void update(Request request) throws IOException {
        JsonObject body = request.body();
        Version version = request.objectVersion("node");
        // Their zero values would demote and activate the node.
        for (String key : List.of("Role", "Availability")) {
            if (Json.textAt(body, key).isEmpty()) {
                throw new HttpException(400, "invalid " + key + ": \"\"; an update needs the whole spec of the node");
            }
        }
        Node node = request.latest(OsmiaClient::nodes);
        request.control().updateNode(UpdateNodeRequest.newBuilder()
                .setNodeId(node.getId())
                .setNodeVersion(version)
                .setSpec(SpecMerge.of(node.getSpec(), body, request.version()))
                .build());
        request.response().empty(200);
    }

    private static void remove(Request request) throws IOException {
        request.control().removeNode(RemoveNodeRequest.newBuilder()
                .setNodeId(request.object(OsmiaClient::nodes).getId())
                .setForce(request.flag("force"))
                .build());
        request.response().empty(200);
    }
}
