package io.osmia.docker.api;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.osmia.client.OsmiaClient;
import io.osmia.client.engine.MissingVolumes;
import io.osmia.docker.api.json.DockerJson;
import io.osmia.docker.api.routing.Filters;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Response;
import io.osmia.docker.api.routing.Routes;
import io.osmia.http.HttpException;
import io.osmia.settings.DockerSocket;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.PolicyWarnings;
import io.osmia.wire.osmia.ImagePlatform;
import io.osmia.wire.osmia.RegistriesGrpc;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.ListServiceStatusesRequest;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

final class ServiceRoutes {

    /** Services whose statuses one call asks for. */
    private static final int STATUS_BATCH = 1_000;

    private ServiceRoutes() {}

    static void addTo(Routes routes) {
        routes.add("GET /services", ServiceRoutes::list)
                .add("GET /services/{}", ServiceRoutes::inspect)
                .add("POST /services/create", ServiceRoutes::create)
                .add("POST /services/{}/update", ServiceRoutes::update)
                .add("DELETE /services/{}", ServiceRoutes::remove)
                .add("GET /distribution/{}/json", ServiceRoutes::distribution);
    }

    private static void list(Request request) throws IOException {
        Filters filters = request.filters("id", "name", "label", "mode", "runtime");
        List<Service> services = request.control().listServices(ListServicesRequest.newBuilder()
                .setFilters(ListServicesRequest.Filters.newBuilder()
                        .addAllIdPrefixes(filters.get("id"))
                        .addAllNamePrefixes(filters.get("name"))
                        .putAllLabels(filters.labels("label"))
                        .addAllRuntimes(filters.get("runtime")))
                .build()).getServicesList().stream()
                .filter(service -> filters.matches("mode",
                        mode -> service.getSpec().getModeCase().name().replace('_', '-').equalsIgnoreCase(mode)))
                .toList();
        if (!request.flag("status")) {
            request.response().list(Lists.transform(services, DockerView::of));
            return;
        }
        request.response().stream(list -> {
            for (List<Service> batch : Lists.partition(services, STATUS_BATCH)) {
                addWithStatuses(request, batch, list);
            }
        });
    }

    private static void addWithStatuses(Request request, List<Service> services, Response.Sink list)
            throws IOException {
        // In the order of the request.
        var statuses = request.control().listServiceStatuses(ListServiceStatusesRequest.newBuilder()
                .addAllServices(Lists.transform(services, Service::getId))
                .build()).getStatusesList().iterator();
        for (Service service : services) {
            list.add(out -> {
                DockerJson.writeMembers(out.beginObject(), DockerView.of(service));
                DockerJson.write(out.name("ServiceStatus"), statuses.next());
                out.endObject();
            });
        }
    }

    private static void inspect(Request request) throws IOException {
        Service service = request.object(OsmiaClient::services);
        request.response()
                .object(DockerView.of(request.flag("insertDefaults") ? withDefaults(request, service) : service));
    }

    private static Service withDefaults(Request request, Service service) throws HttpException {
        return request.control()
                .getService(
                        GetServiceRequest.newBuilder().setServiceId(service.getId()).setInsertDefaults(true).build())
                .getService();
    }

    private static void create(Request request) throws IOException {
        ServiceSpec.Builder spec = withNetworkIds(request, ServiceJson.read(request.body()), Set.of()).toBuilder();
        if (spec.getAnnotations().getName().isEmpty()) {
            spec.getAnnotationsBuilder().setName(ServiceJson.inventName(spec.getTask().getContainer().getImage()));
        }
        setRegistryAuth(spec, request.registryAuth());
        requireExternalVolumes(request, ServiceSpec.getDefaultInstance(), spec.build());
        JsonArray warned = new JsonArray();
        String id = request.control().withInterceptors(PolicyWarnings.to(warned::add))
                .createService(CreateServiceRequest.newBuilder().setSpec(DockerSocket.mark(spec.build())).build())
                .getService().getId();
        JsonObject answer = warnings(spec.build(), warned);
        answer.addProperty("ID", id);
        request.response().json(201, out -> out.jsonValue(answer.toString()));
    }

    private static void requireExternalVolumes(Request request, ServiceSpec former, ServiceSpec spec)
            throws HttpException {
        List<String> missing = new MissingVolumes(request.client()).of(former, spec);
        if (!missing.isEmpty()) {
            throw new HttpException(400, missing.getFirst());
        }
    }

    /** An answer whose member Warnings, which the docker command prints, has these texts and those about the spec. */
    private static JsonObject warnings(ServiceSpec spec, JsonArray texts) {
        ServiceSettings.TABLE.unknown(spec).forEach(label -> texts.add(label.text()));
        JsonObject answer = new JsonObject();
        if (!texts.isEmpty()) {
            answer.add("Warnings", texts);
        }
        return answer;
    }

    private static void update(Request request) throws IOException {
        JsonObject body = request.body();
        UpdateServiceRequest.Builder update =
                UpdateServiceRequest.newBuilder().setServiceVersion(request.objectVersion("service"));
        Service service = request.latest(OsmiaClient::services);
        OsmiaClient latest = request.client().linearizable();
        JsonArray warned = new JsonArray();
        switch (request.parameter("rollback")) {
            case "", "none" -> update.setSpec(KeptLabels.of(service.getSpec(), changedSpec(request, body, service),
                    name -> latest.services().find(name).isPresent(), warned::add));
            case "previous" -> update.setSpec(service.getSpec()).setRollback(UpdateServiceRequest.Rollback.PREVIOUS);
            default -> throw new HttpException(400,
                    "unrecognized rollback option " + request.parameter("rollback") + "; use previous");
        }
        requireExternalVolumes(request, service.getSpec(), update.getSpec());
        request.control().withInterceptors(PolicyWarnings.to(warned::add))
                .updateService(update.setServiceId(service.getId()).build());
        JsonObject answer = warnings(update.getSpec(), warned);
        request.response().json(answer.isEmpty() ? "{\"Warnings\":null}" : answer.toString());
    }

    private static ServiceSpec changedSpec(Request request, JsonObject body, Service service) throws HttpException {
        Set<String> attached = service.getSpec().getTask().getNetworksList().stream()
                .map(NetworkAttachmentConfig::getTarget)
                .collect(Collectors.toSet());
        ServiceSpec given = withNetworkIds(request, ServiceJson.read(body), attached);
        ServiceSpec merged = ServiceJson.merge(service.getSpec(), given, request.version());
        ServiceSpec.Builder spec = ServiceJson.forUpdate(merged, body, service.getSpec()).toBuilder();
        if (!spec.getTask().equals(service.getSpec().getTask())) {
            // Python's client sends back the inserted defaults when it scales. They are no reason to replace tasks.
            ServiceSpec filled = withDefaults(request, service).getSpec();
            if (ServiceJson.merge(filled, given, request.version()).getTask().equals(filled.getTask())) {
                spec.setTask(service.getSpec().getTask());
            }
        }
        String source = request.parameter("registryAuthFrom");
        if (!request.registryAuth().isEmpty()) {
            setRegistryAuth(spec, request.registryAuth());
        } else if (source.equals("previous-spec") && service.hasPreviousSpec()) {
            setRegistryAuth(spec,
                    service.getPreviousSpec().getTask().getContainer().getPullOptions().getRegistryAuth());
        } else if (!source.isEmpty() && !source.equals("spec")) {
            throw new HttpException(400, source.equals("previous-spec")
                    ? "service does not have a previous spec"
                    : "unsupported registryAuthFrom value " + source + "; use spec or previous-spec");
        }
        return spec.build();
    }

    private static void setRegistryAuth(ServiceSpec.Builder spec, String auth) {
        if (spec.getTask().hasContainer()
                && !spec.getTask().getContainer().getPullOptions().getRegistryAuth().equals(auth)) {
            spec.getTaskBuilder().getContainerBuilder().getPullOptionsBuilder().setRegistryAuth(auth);
        }
    }

    /** @param ids targets that need no look-up */
    private static ServiceSpec withNetworkIds(Request request, ServiceSpec spec, Set<String> ids) throws HttpException {
        ServiceSpec.Builder resolved = spec.toBuilder();
        for (NetworkAttachmentConfig.Builder network : resolved.getTaskBuilder().getNetworksBuilderList()) {
            if (!ids.contains(network.getTarget())) {
                network.setTarget(request.find(OsmiaClient::networks, network.getTarget()).getId());
            }
        }
        return resolved.build();
    }

    private static void remove(Request request) throws IOException {
        request.control().removeService(
                RemoveServiceRequest.newBuilder().setServiceId(request.object(OsmiaClient::services).getId()).build());
        request.response().empty(200);
    }

    /** The docker command pins the image of a service to this digest. It is empty for an image without a registry. */
    private static void distribution(Request request) throws IOException {
        ResolveImageResponse image = RegistriesGrpc.newBlockingStub(request.client().channel())
                .withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .resolveImage(ResolveImageRequest.newBuilder()
                        .setImage(request.argument())
                        .setRegistryAuth(request.registryAuth())
                        .build());
        if (!image.getProblem().isEmpty()) {
            throw new HttpException(500, image.getProblem());
        }
        request.response().json(200, out -> {
            out.beginObject().name("Descriptor").beginObject().name("mediaType").value(image.getMediaType());
            out.name("digest").value(image.getDigest()).name("size").value(image.getSize()).endObject();
            out.name("Platforms").beginArray();
            for (ImagePlatform platform : image.getPlatformsList()) {
                out.beginObject().name("architecture").value(platform.getArchitecture());
                out.name("os").value(platform.getOs()).endObject();
            }
            out.endArray().endObject();
        });
    }
}
