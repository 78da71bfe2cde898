package io.osmia.docker.api;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.client.OsmiaClient;
import io.osmia.docker.api.containers.LocalVolumes;
import io.osmia.docker.api.json.DockerJson;
import io.osmia.docker.api.json.Json;
import io.osmia.docker.api.json.SpecMerge;
import io.osmia.docker.api.routing.Filters;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Routes;
import io.osmia.http.HttpException;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.CreateVolumeRequest;
import io.osmia.wire.swarmkit.RemoveVolumeRequest;
import io.osmia.wire.swarmkit.UpdateVolumeRequest;
import io.osmia.wire.swarmkit.Version;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The volumes of the cluster, and after them those of the nodes' engines. The socket of a task has its own engine's. */
final class VolumeRoutes {

    private static final String CLUSTER_SPEC = "ClusterVolumeSpec";

    private VolumeRoutes() {}

    static void addTo(Routes routes) {
        routes.add("GET /volumes", VolumeRoutes::list)
                .add("GET /volumes/{}", VolumeRoutes::inspect)
                .add("POST /volumes/create", VolumeRoutes::create)
                .add("PUT /volumes/{}", VolumeRoutes::update)
                .add("DELETE /volumes/{}", VolumeRoutes::remove);
    }

    private static void list(Request request) throws IOException {
        Filters filters = request.filters("name", "label", "driver", "dangling");
        Predicate<String> names = filters.pattern("name");
        List<Volume> shown = new ArrayList<>();
        for (Volume volume : request.client().volumes().list()) {
            Annotations annotations = volume.getSpec().getAnnotations();
            if (filters.matchesFlag("dangling", volume.getPublishStatusCount() == 0)
                    && names.test(annotations.getName())
                    && filters.matchesLabels("label", annotations.getLabelsMap())
                    && filters.matches("driver", volume.getSpec().getDriver().getName()::equals)) {
                shown.add(volume);
            }
        }
        List<JsonObject> local = request.exchange().isFromTask() ? List.of() : new LocalVolumes(request).list(filters);
        request.response().json(200, out -> {
            out.beginObject().name("Volumes").beginArray();
            for (Volume volume : shown) {
                DockerJson.write(out, volume);
            }
            for (JsonObject volume : local) {
                out.jsonValue(volume.toString());
            }
            out.endArray().name("Warnings").nullValue().endObject();
        });
    }

    private static boolean isLocal(Request request) throws HttpException {
        return !request.exchange().isFromTask() && request.client().volumes().find(request.argument())
                .filter(volume -> volume.getSpec().getAnnotations().getName().equals(request.argument())).isEmpty();
    }

    private static void inspect(Request request) throws IOException {
        Optional<JsonObject> local =
                isLocal(request) ? new LocalVolumes(request).inspect(request.argument()) : Optional.empty();
        if (local.isPresent()) {
            request.response().json(local.get().toString());
        } else {
            request.response().object(request.object(OsmiaClient::volumes));
        }
    }

    private static void create(Request request) throws IOException {
        JsonObject body = request.body();
        VolumeSpec spec = DockerJson.read(body, VolumeSpec.getDefaultInstance());
        if (Json.at(body, CLUSTER_SPEC).isJsonNull()) {
            JsonObject created = new LocalVolumes(request).create(body);
            request.response().json(201, out -> out.jsonValue(created.toString()));
            return;
        }
        Volume volume =
                request.control().createVolume(CreateVolumeRequest.newBuilder().setSpec(spec).build()).getVolume();
        request.response().json(201, out -> DockerJson.write(out, volume));
    }

    /** Members that the request does not have keep their values. */
    private static void update(Request request) throws IOException {
        JsonElement changes = Json.at(request.body(), "Spec");
        Version version = request.objectVersion("volume");
        Volume volume = request.latest(OsmiaClient::volumes);
        JsonObject spec = DockerJson.echo(volume.getSpec(), request.version());
        if (!(changes instanceof JsonObject members)) {
            throw new HttpException(400, "invalid JSON: Spec must be an object");
        }
        spec.getAsJsonObject(CLUSTER_SPEC).asMap().putAll(members.asMap());
        request.control().updateVolume(UpdateVolumeRequest.newBuilder()
                .setVolumeId(volume.getId())
                .setVolumeVersion(version)
                .setSpec(SpecMerge.of(volume.getSpec(), spec, request.version()))
                .build());
        request.response().empty(200);
    }

    private static void remove(Request request) throws IOException {
        boolean removed = isLocal(request) && new LocalVolumes(request).remove(request.argument());
        if (!removed && (!request.flag("force") || request.client().volumes().find(request.argument()).isPresent())) {
            request.control().removeVolume(RemoveVolumeRequest.newBuilder()
                    .setVolumeId(request.object(OsmiaClient::volumes).getId())
                    .setForce(request.flag("force"))
                    .build());
        }
        request.response().empty(204);
    }
}
