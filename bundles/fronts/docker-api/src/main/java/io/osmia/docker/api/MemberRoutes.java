package io.osmia.docker.api;

import com.google.gson.JsonObject;
import io.osmia.docker.api.containers.ContainerCreation;
import io.osmia.docker.api.containers.ContainerNetworks;
import io.osmia.docker.api.json.Json;
import io.osmia.docker.api.routing.Errors;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Routes;
import io.osmia.http.HttpException;
import io.osmia.roles.LocalAttachments;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/** Connects containers to networks. On a worker and for a task these are the containers of its machine's engine. */
final class MemberRoutes {

    private final Supplier<Optional<LocalAttachments>> local;
    private final Supplier<Optional<String>> nodeId;

    MemberRoutes(Supplier<Optional<LocalAttachments>> local, Supplier<Optional<String>> nodeId) {
        this.local = local;
        this.nodeId = nodeId;
    }

    void addTo(Routes routes) {
        routes.add("POST /networks/{}/connect", this::connect).add("POST /networks/{}/disconnect", this::disconnect);
        // Only the socket of a task gets here, for a container in networks of the cluster.
        routes.add("POST /containers/create",
                request -> new ContainerCreation(request).answerOn(nodeId.get().orElseThrow(Errors::notAManager)));
    }

    private void connect(Request request) throws IOException {
        JsonObject body = request.body();
        if (isOfCluster(request)) {
            ContainerNetworks.change(request, body, true);
            request.response().empty(200);
            return;
        }
        String address = worker().connect(request.argument(), Json.textAt(body, "Container"),
                Json.textAt(body, "EndpointConfig", "IPAMConfig", "IPv4Address"));
        request.response().json(200, out -> out.beginObject().name("IPAddress").value(address).endObject());
    }

    private void disconnect(Request request) throws IOException {
        JsonObject body = request.body();
        String container = Json.textAt(body, "Container");
        if (isOfCluster(request)) {
            ContainerNetworks.change(request, body, false);
        } else if (!worker().disconnect(request.argument(), container)) {
            throw new HttpException(400, "container " + container + " of this machine is not in network "
                    + request.argument());
        }
        request.response().json("{}");
    }

    private static boolean isOfCluster(Request request) {
        return !request.exchange().isFromTask() && request.exchange().api().isPresent();
    }

    private LocalAttachments worker() throws HttpException {
        return local.get().orElseThrow(() -> new HttpException(503, "this node is still starting; try again"));
    }
}
