package io.osmia.docker.api.containers;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.gson.JsonElement;
import io.grpc.Status;
import io.osmia.client.OsmiaClient;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.NodeEngines;
import io.osmia.docker.api.routing.Filters;
import io.osmia.docker.api.routing.Request;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.ListRevisionsRequest;
import io.osmia.wire.osmia.RevisionsGrpc;
import io.osmia.wire.osmia.ServiceRevision;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * {@code POST /images/prune}. It removes images one by one, since an engine's own prune would take those that a service needs
 * for its next task or for a rollback, which no registry may have.
 */
final class ImagePrune {

    private record Unused(Node node, JsonElement image) {}

    private ImagePrune() {}

    static void answer(Request request) throws IOException {
        NodeEngines engines = NodeEngines.of(request.client());
        ListMultimap<String, Unused> byName = LinkedListMultimap.create();
        unused(request, engines).forEach(one -> removedNames(one.image()).forEach(name -> byName.put(name, one)));
        Set<JsonElement> deleted = new LinkedHashSet<>();
        long bytes = 0;
        for (String name : byName.keySet()) {
            Map<Node, JsonElement> copies = new HashMap<>();
            byName.get(name).forEach(one -> copies.put(one.node(), one.image()));
            for (EngineReply reply : remove(engines.only(copies::containsKey), name)) {
                ImageRoutes.elements(reply).forEach(deleted::add);
                if (ImageRoutes.elements(reply).anyMatch(entry -> !GoJson.text(entry, "Deleted").isEmpty())) {
                    bytes += DiskUsage.ownSize(Objects.requireNonNull(copies.get(reply.node())));
                }
            }
        }
        request.response().json("{\"ImagesDeleted\":" + deleted + ",\"SpaceReclaimed\":" + bytes + "}");
    }

    /** An image that has got a container meanwhile, or has children, stays with 409. */
    private static List<EngineReply> remove(NodeEngines engines, String name) throws IOException {
        List<EngineReply> replies = engines
                .ask(EngineCall.request("", "DELETE", "/images/" + name)).stream()
                .filter(reply -> !List.of(404, 409, EngineReply.UNREACHABLE).contains(reply.status())).toList();
        return replies.isEmpty() ? replies : EngineReplies.successes(replies);
    }

    /** The newest first, so that children go before their parents. */
    private static List<Unused> unused(Request request, NodeEngines engines) throws IOException {
        Filters filters = request.filters("dangling", "label", "label!", "until");
        boolean onlyUntagged = filters.matchesFlag("dangling", true);
        BiPredicate<Map<String, String>, Instant> pruned = filters.pruned();
        List<DiskUsage> nodes = DiskUsage.of(engines,
                EngineCall.request("", "GET", "/system/df").addQuery(EngineCall.pair("type", "image")));
        OsmiaClient client = request.client();
        Predicate<JsonElement> needed = ImageNames.anyOf(client.linearizable().services().list().stream()
                .flatMap(service -> Stream.concat(Stream.of(service.getSpec(), service.getPreviousSpec()),
                        revisions(client, service)))
                .map(spec -> spec.getTask().getContainer().getImage()).toList());
        return nodes.stream()
                .flatMap(usage -> usage.images().stream()
                        .filter(image -> GoJson.number(image, "Containers") == 0 && !needed.test(image)
                                && (!onlyUntagged || names(image, "RepoTags").isEmpty())
                                && pruned.test(labels(image), created(image)))
                        .map(image -> new Unused(usage.node(), image)))
                .sorted(Comparator.comparing((Unused one) -> created(one.image())).reversed())
                .toList();
    }

    /** The targets of {@code rollback --to}. None if the service has just been removed. */
    private static Stream<ServiceSpec> revisions(OsmiaClient client, Service service) {
        return ExpectedStatus.emptyOn(
                () -> RevisionsGrpc.newBlockingStub(client.channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                        .listRevisions(ListRevisionsRequest.newBuilder().setServiceId(service.getId()).build())
                        .getRevisionsList().stream().map(ServiceRevision::getSpec),
                Status.Code.NOT_FOUND)
                .orElse(Stream.empty());
    }

    /** An image goes with its last tag. Without force, Docker refuses the id of one that has several names. */
    private static List<String> removedNames(JsonElement image) {
        List<String> tags = names(image, "RepoTags");
        return !tags.isEmpty() ? tags
                : Stream.concat(names(image, "RepoDigests").stream(), Stream.of(DiskUsage.digits(image))).toList();
    }

    private static List<String> names(JsonElement image, String key) {
        return GoJson.texts(image, key).stream().filter(name -> !name.contains("<none>")).toList();
    }

    private static Map<String, String> labels(JsonElement image) {
        return Maps.transformValues(GoJson.object(image.getAsJsonObject(), "Labels").asMap(), JsonElement::getAsString);
    }

    private static Instant created(JsonElement image) {
        return Instant.ofEpochSecond(GoJson.number(image, "Created"));
    }
}
