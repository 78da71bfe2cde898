package io.osmia.docker.api;

import com.google.protobuf.Message;
import io.osmia.client.OsmiaClient;
import io.osmia.client.trial.ControlRequests;
import io.osmia.client.trial.PayloadKind;
import io.osmia.docker.api.json.DockerJson;
import io.osmia.docker.api.routing.Filters;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Routes;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.ListSecretsRequest;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.Version;
import java.io.IOException;

/** The routes of secrets, or of configs. */
record PayloadRoutes(PayloadKind kind, String noun) {

    void addTo(Routes routes) {
        String path = " /" + noun + "s";
        routes.add("GET" + path, this::list)
                .add("GET" + path + "/{}", request -> request.response().object(object(request)))
                .add("POST" + path + "/create", this::create)
                .add("POST" + path + "/{}/update", this::update)
                .add("DELETE" + path + "/{}", this::remove);
    }

    private void list(Request request) throws IOException {
        Filters filters = request.filters("id", "name", "names", "label");
        request.response().list(kind.list(request.client(), ListSecretsRequest.Filters.newBuilder()
                .addAllIdPrefixes(filters.get("id"))
                .addAllNamePrefixes(filters.get("name"))
                .addAllNames(filters.get("names"))
                .putAllLabels(filters.labels("label"))));
    }

    private void create(Request request) throws IOException {
        request.response().created(ControlRequests.write(request.client(), kind.create(spec(request))));
    }

    private void update(Request request) throws IOException {
        SecretSpec spec = spec(request);
        Version version = request.objectVersion(noun);
        ControlRequests.write(request.client(),
                kind.update(PayloadKind.asSecret(object(request)).getId(), version, spec));
        request.response().empty(200);
    }

    private void remove(Request request) throws IOException {
        ControlRequests.write(request.client(), kind.remove(PayloadKind.asSecret(object(request)).getId()));
        request.response().empty(204);
    }

    private Message object(Request request) throws IOException {
        return kind == PayloadKind.SECRET ? request.object(OsmiaClient::secrets) : request.object(OsmiaClient::configs);
    }

    private SecretSpec spec(Request request) throws IOException {
        return kind == PayloadKind.SECRET ? DockerJson.read(request.body(), SecretSpec.getDefaultInstance())
                : PayloadKind.asSecretSpec(DockerJson.read(request.body(), ConfigSpec.getDefaultInstance()));
    }
}
