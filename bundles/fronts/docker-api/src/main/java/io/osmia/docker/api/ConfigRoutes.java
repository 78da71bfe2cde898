package io.osmia.docker.api;

import io.osmia.client.OsmiaClient;
import io.osmia.docker.api.json.DockerJson;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.CreateConfigRequest;
import io.osmia.wire.swarmkit.ListConfigsRequest;
import io.osmia.wire.swarmkit.RemoveConfigRequest;
import io.osmia.wire.swarmkit.UpdateConfigRequest;
import java.io.IOException;

final class ConfigRoutes {

    private ConfigRoutes() {}

    static void addTo(Routes routes) {
        routes.add("GET /configs", ConfigRoutes::list)
                .add("GET /configs/{}", request -> request.response().object(request.object(OsmiaClient::configs)))
                .add("POST /configs/create", ConfigRoutes::create)
                .add("POST /configs/{}/update", ConfigRoutes::update)
                .add("DELETE /configs/{}", ConfigRoutes::remove);
    }

    private static void list(Request request) throws IOException {
        Filters filters = request.filters("id", "name", "names", "label");
        request.response().list(request.control().listConfigs(ListConfigsRequest.newBuilder()
                .setFilters(ListConfigsRequest.Filters.newBuilder()
                        .addAllIdPrefixes(filters.get("id"))
                        .addAllNamePrefixes(filters.get("name"))
                        .addAllNames(filters.get("names"))
                        .putAllLabels(filters.labels("label")))
                .build()).getConfigsList());
    }

    private static void create(Request request) throws IOException {
        ConfigSpec spec = DockerJson.read(request.body(), ConfigSpec.getDefaultInstance());
        request.response().created(
                request.control().createConfig(CreateConfigRequest.newBuilder().setSpec(spec).build()).getConfig()
                        .getId());
    }

    private static void update(Request request) throws IOException {
        request.control().updateConfig(UpdateConfigRequest.newBuilder()
                .setSpec(DockerJson.read(request.body(), ConfigSpec.getDefaultInstance()))
                .setConfigVersion(request.objectVersion("config"))
                .setConfigId(request.object(OsmiaClient::configs).getId())
                .build());
        request.response().empty(200);
    }

    private static void remove(Request request) throws IOException {
        request.control().removeConfig(
                RemoveConfigRequest.newBuilder().setConfigId(request.object(OsmiaClient::configs).getId()).build());
        request.response().empty(204);
    }
}
