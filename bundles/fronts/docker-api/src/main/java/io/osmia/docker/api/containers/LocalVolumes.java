package io.osmia.docker.api.containers;

import com.google.common.collect.Maps;
import com.google.common.util.concurrent.Striped;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grpc.Status;
import io.osmia.client.NodeName;
import io.osmia.client.OsmiaClient;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.NodeEngines;
import io.osmia.docker.api.routing.Filters;
import io.osmia.docker.api.routing.Request;
import io.osmia.http.HttpException;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.engine.EngineLabels;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.EngineRequest;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The volumes of the nodes' engines. A new volume has no node until a container uses it. Meanwhile an empty volume with
 * another name, on any node, keeps the request for it; that one never holds data.
 */
public final class LocalVolumes {

    /** Requests for one name take turns on this manager, so that Compose's parallel ones agree on a node. */
    static final Striped<Lock> TURNS = Striped.lazyWeakLock(1024);

    static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]+");

    private static final String UNPLACED = EngineLabels.UNPLACED_VOLUME;
    /** The label of a placeholder with the body of the request. */
    private static final String REQUEST = EngineLabels.VOLUME_REQUEST;

    /** @param json as the engine describes it */
    record Copy(Node node, JsonObject json) {

        boolean isPlaceholder() {
            return GoJson.text(json, "Name").startsWith(UNPLACED) && request().isPresent();
        }

        String name() {
            return GoJson.text(json, "Name").substring(isPlaceholder() ? UNPLACED.length() : 0);
        }

        Optional<JsonElement> request() {
            return Optional.of(GoJson.text(GoJson.member(json, "Labels"), REQUEST)).filter(text -> text.startsWith("{"))
                    .map(JsonParser::parseString);
        }

        /** The volume as clients see it. */
        JsonObject shown() {
            JsonObject shown = json.deepCopy();
            if (isPlaceholder()) {
                JsonObject wanted = request().orElseThrow().getAsJsonObject();
                shown.addProperty("Name", name());
                shown.addProperty("Driver",
                        GoJson.text(wanted, "Driver").isEmpty() ? "local" : GoJson.text(wanted, "Driver"));
                shown.addProperty("Mountpoint", "");
                shown.add("Labels", GoJson.object(wanted, "Labels"));
                shown.add("Options", GoJson.object(wanted, "DriverOpts"));
            }
            GoJson.object(shown, "Status").addProperty("Node", isPlaceholder() ? "" : NodeName.of(node));
            return shown;
        }
    }

    /**
     * @param answered the ids of the nodes that have listed their volumes
     * @param unreachable the names of the other nodes with an engine
     */
    record Listing(List<Copy> copies, Set<String> answered, List<String> unreachable) {

        /** The volumes with this name; its placeholders if it has no node yet. */
        List<Copy> named(String name) {
            List<Copy> all = copies.stream().filter(copy -> copy.name().equals(name)).toList();
            return all.stream().allMatch(Copy::isPlaceholder) ? all
                    : all.stream().filter(copy -> !copy.isPlaceholder()).toList();
        }
    }

    private final OsmiaClient client;
    private final NodeEngines engines;

    public LocalVolumes(Request request) throws HttpException {
        client = request.client();
        engines = NodeEngines.of(client);
    }

    /** @param dangling the value of that filter; empty for all volumes */
    Listing listing(String dangling, Duration grace) throws IOException {
        List<Copy> copies = new ArrayList<>();
        Set<String> answered = new HashSet<>();
        List<String> unreachable = new ArrayList<>();
        EngineRequest.Builder request = EngineCall.request("", "GET", "/volumes");
        if (!dangling.isEmpty()) {
            request.addQuery(EngineCall.pair("filters", "{\"dangling\":[\"" + dangling + "\"]}"));
        }
        for (EngineReply reply : askIfAllowed(request, grace)) {
            if (reply.isOk()) {
                answered.add(reply.node().getId());
                GoJson.list(reply.json(), "Volumes")
                        .forEach(volume -> copies.add(new Copy(reply.node(), volume.getAsJsonObject())));
            } else {
                unreachable.add(reply.nodeName());
            }
        }
        if (dangling.equals("true")) {
            Function<Copy, Optional<String>> owners = owners(new Listing(copies, answered, unreachable));
            copies.removeIf(copy -> owners.apply(copy).isPresent());
        }
        return new Listing(copies, answered, unreachable);
    }

    /** Finds the service that has its data in a volume. */
    private Function<Copy, Optional<String>> owners(Listing listing) {
        if (listing.copies().isEmpty()) {
            return _ -> Optional.empty();
        }
        return VolumeRecords.ask(client, listing)::service;
    }

    /** The routes of volumes also serve teams, which see no engines. */
    private List<EngineReply> askIfAllowed(EngineRequest.Builder request, Duration grace) throws IOException {
        return ExpectedStatus.emptyOn(() -> engines.ask(request, grace), Status.Code.PERMISSION_DENIED)
                .orElse(List.of());
    }

    /** Unlike a list, a look-up must not miss a volume on a slow node. */
    Listing completeListing() throws IOException {
        return listing("", Duration.ofMinutes(1));
    }

    /** A name that several nodes have is shown as {@code NODE/NAME}. */
    public List<JsonObject> list(Filters filters) throws IOException {
        Listing listing = listing(filters.get("dangling").isEmpty() ? "" : "" + filters.matchesFlag("dangling", true),
                EngineReplies.GRACE);
        List<JsonObject> shown = new ArrayList<>();
        listing.copies().stream().collect(Collectors.groupingBy(Copy::name)).forEach((name, all) -> {
            List<Copy> copies = new Listing(all, Set.of(), List.of()).named(name);
            for (Copy copy : copies.getFirst().isPlaceholder() ? copies.subList(0, 1) : copies) {
                shown.add(copy.shown());
                if (copies.size() > 1 && !copy.isPlaceholder()) {
                    shown.getLast().addProperty("Name", NodeName.of(copy.node()) + "/" + name);
                }
            }
        });
        Predicate<String> names = filters.pattern("name");
        return shown.stream().filter(volume -> names.test(GoJson.text(volume, "Name"))
                && filters.matches("driver", GoJson.text(volume, "Driver")::equals)
                && filters.matchesLabels("label", labels(volume)))
                .toList();
    }

    private static Map<String, String> labels(JsonObject volume) {
        return Maps.transformValues(GoJson.object(volume, "Labels").asMap(), JsonElement::getAsString);
    }

    /** @param reference {@code NAME} or {@code NODE/NAME} */
    public Optional<JsonObject> inspect(String reference) throws IOException {
        return find(completeListing(), reference).stream().findFirst().map(Copy::shown);
    }

    private static List<Copy> find(Listing listing, String reference) {
        int slash = reference.lastIndexOf('/');
        return listing.named(reference.substring(slash + 1)).stream()
                .filter(copy -> slash < 0 || NodeName.of(copy.node()).equals(reference.substring(0, slash)))
                .toList();
    }

    /** Returns the volume; one that exists stays as it is, as with Docker. */
    public JsonObject create(JsonObject body) throws IOException {
        byte[] random = new byte[32];
        ThreadLocalRandom.current().nextBytes(random);
        String name =
                GoJson.text(body, "Name").isEmpty() ? HexFormat.of().formatHex(random) : GoJson.text(body, "Name");
        if (!NAME.matcher(name).matches() || name.startsWith(UNPLACED)) {
            throw new HttpException(400, "'" + name + "' cannot be the name of a volume; use " + NAME);
        }
        GoJson.remove(body, "Name");
        body.addProperty("Name", name);
        JsonObject placeholder = new JsonObject();
        placeholder.addProperty("Name", UNPLACED + name);
        GoJson.object(placeholder, "Labels").addProperty(REQUEST, body.toString());
        Lock turn = TURNS.get(name);
        turn.lock();
        try {
            Listing listing = completeListing();
            if (!listing.named(name).isEmpty()) {
                return listing.named(name).getFirst().shown();
            }
            requireDriver(name, GoJson.text(body, "Driver"));
            Node node = engines.nodes().stream().filter(one -> !listing.unreachable().contains(NodeName.of(one)))
                    .findFirst()
                    .orElseThrow(() -> new HttpException(400, "volume " + name + " cannot be created: no reachable"
                            + " node has Docker or Podman; for a cluster volume add --driver and --type mount"));
            EngineReply created = EngineReplies.successes(engines.only(node::equals)
                    .ask(EngineCall.request("", "POST", "/volumes/create").setJson(placeholder.toString()))).getFirst();
            return new Copy(node, created.json().getAsJsonObject()).shown();
        } finally {
            turn.unlock();
        }
    }

    /** No engine sees the request until a container uses the volume. */
    private void requireDriver(String volume, String driver) throws HttpException {
        if (!List.of("", "local").contains(driver) && engines.nodes().stream()
                .flatMap(node -> node.getDescription().getEngine().getPluginsList().stream())
                .noneMatch(plugin -> plugin.getType().equals("Volume")
                        && List.of(driver, driver + ":latest").contains(plugin.getName()))) {
            throw new HttpException(404, "create " + volume + ": error looking up volume plugin " + driver
                    + ": plugin \"" + driver + "\" not found on any node");
        }
    }

    /** Returns whether there was such a volume. */
    public boolean remove(String reference) throws IOException {
        Listing listing = completeListing();
        List<Copy> copies = find(listing, reference);
        if (copies.size() > 1 && !copies.getFirst().isPlaceholder()) {
            throw new HttpException(409, "several nodes have a volume " + reference + "; name one of "
                    + copies.stream().map(copy -> NodeName.of(copy.node()) + "/" + reference).toList());
        }
        if (copies.isEmpty()) {
            return false;
        }
        if (!copies.getFirst().isPlaceholder()) {
            if (owners(listing).apply(copies.getFirst()).orElse(null) instanceof String service) {
                throw new HttpException(409, "remove " + reference + ": volume is in use by service " + service
                        + "; remove the service first");
            }
            EngineReplies.successes(remove(copies.getFirst()));
        }
        removePlaceholders(listing, copies.getFirst().name());
        return true;
    }

    /**
     * Prunes only by label, as Testcontainers does. Like Docker, it spares volumes with a plugin or options, and from API 1.42 on
     * named ones, unless the filter {@code all} is set.
     */
    void prune(Request request) throws IOException {
        Filters filters = request.filters("label", "label!", "all");
        if (filters.get("label").isEmpty()) {
            throw new HttpException(501,
                    "this would delete the volumes of stopped tasks on every node; add --filter label=KEY, or"
                            + " remove volumes by name, as 'docker volume ls --filter dangling=true' lists them");
        }
        boolean named = request.version() < 42 || !filters.matchesFlag("all", false);
        JsonArray deleted = new JsonArray();
        for (Copy copy : listing("true", Duration.ofMinutes(1)).copies()) {
            JsonObject volume = copy.shown();
            if (filters.pruned().test(labels(volume), Instant.EPOCH)
                    && (named || labels(volume).containsKey("com.docker.volume.anonymous"))
                    && GoJson.text(volume, "Driver").equals("local") && GoJson.object(volume, "Options").isEmpty()
                    && remove(copy).stream().anyMatch(EngineReply::isOk)) {
                deleted.add(copy.name());
            }
        }
        request.response().json("{\"VolumesDeleted\":" + deleted + ",\"SpaceReclaimed\":0}");
    }

    void removePlaceholders(Listing listing, String name) throws IOException {
        for (Copy copy : listing.copies()) {
            if (copy.isPlaceholder() && copy.name().equals(name)) {
                remove(copy);
            }
        }
    }

    private List<EngineReply> remove(Copy copy) throws IOException {
        return engines.only(copy.node()::equals)
                .ask(EngineCall.request("", "DELETE", "/volumes/" + GoJson.text(copy.json(), "Name")));
    }
}
