package io.osmia.docker.api;

import io.osmia.client.OsmiaClient;
import io.osmia.docker.api.json.DockerJson;
import io.osmia.wire.swarmkit.CreateSecretRequest;
import io.osmia.wire.swarmkit.ListSecretsRequest;
import io.osmia.wire.swarmkit.RemoveSecretRequest;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.UpdateSecretRequest;
import java.io.IOException;

final class SecretRoutes {

    private SecretRoutes() {}

    static void addTo(Routes routes) {
        routes.add("GET /secrets", SecretRoutes::list)
                .add("GET /secrets/{}", request -> request.response().object(request.object(OsmiaClient::secrets)))
                .add("POST /secrets/create", SecretRoutes::create)
                .add("POST /secrets/{}/update", SecretRoutes::update)
                .add("DELETE /secrets/{}", SecretRoutes::remove);
    }

    private static void list(Request request) throws IOException {
        Filters filters = request.filters("id", "name", "names", "label");
        request.response().list(request.control().listSecrets(ListSecretsRequest.newBuilder()
                .setFilters(ListSecretsRequest.Filters.newBuilder()
                        .addAllIdPrefixes(filters.get("id"))
                        .addAllNamePrefixes(filters.get("name"))
                        .addAllNames(filters.get("names"))
                        .putAllLabels(filters.labels("label")))
                .build()).getSecretsList());
    }

    private static void create(Request request) throws IOException {
        SecretSpec spec = DockerJson.read(request.body(), SecretSpec.getDefaultInstance());
        request.response().created(
                request.control().createSecret(CreateSecretRequest.newBuilder().setSpec(spec).build()).getSecret()
                        .getId());
    }

    private static void update(Request request) throws IOException {
        request.control().updateSecret(UpdateSecretRequest.newBuilder()
                .setSpec(DockerJson.read(request.body(), SecretSpec.getDefaultInstance()))
                .setSecretVersion(request.objectVersion("secret"))
                .setSecretId(request.object(OsmiaClient::secrets).getId())
                .build());
        request.response().empty(200);
    }

    private static void remove(Request request) throws IOException {
        request.control().removeSecret(
                RemoveSecretRequest.newBuilder().setSecretId(request.object(OsmiaClient::secrets).getId()).build());
        request.response().empty(204);
    }
}
