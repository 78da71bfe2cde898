package io.osmia.docker.api.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import com.google.common.collect.Comparators;
import com.google.common.collect.Maps;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.client.OsmiaClient;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.NodeEngines;
import io.osmia.docker.api.routing.Filters;
import io.osmia.docker.api.routing.Request;
import io.osmia.http.HttpException;
import io.osmia.model.ContainerTasks;
import io.osmia.wire.Times;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.EngineRequest;
import io.osmia.wire.swarmkit.Node;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * Merges the events of containers for one client. Each node has a thread that reads its engine, and asks again from the
 * last event when the node returns. Nobody else waits for a slow client. All times are those of this manager's clock.
 */
public final class ContainerEvents implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** How long the engines have for past events when the time of the request has run out. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    /** Filters with these keys select objects of other types. */
    private static final List<String> OTHER_TYPES =
            List.of("service", "node", "network", "secret", "config", "volume", "plugin", "daemon");

    /** Docker's words for those of Podman. */
    private static final Map<String, String> ACTIONS = Map.of("died", "die", "remove", "destroy", "delete", "destroy");

    public interface Lines {
        /** Called by several threads. */
        void write(byte[] line) throws IOException;
    }

    private final OsmiaClient client;
    private final Filters filters;
    private final Instant since;
    private final Instant until;
    private final Lines out;
    private final Context.CancellableContext calls = Context.current().withCancellation();
    private final CountDownLatch ending = new CountDownLatch(1);
    private final Map<String, Node> nodes = new ConcurrentHashMap<>();

    /** By the id of the node. Only used by the thread of the request. */
    private final Map<String, Thread> readers = new HashMap<>();

    private final boolean wanted;

    /** @param start when the request arrived */
    public ContainerEvents(Request request, Filters filters, Instant start, Lines out) throws HttpException {
        client = request.client();
        this.filters = filters;
        since = request.time("since").orElse(start);
        until = request.time("until").orElse(Instant.MAX);
        this.out = out;
        // On the socket of a task, the containers are those of its node's engine.
        wanted = !request.exchange().isFromTask() && filters.matches("type", "container"::equals)
                && filters.matches("scope", "local"::equals)
                && OTHER_TYPES.stream().allMatch(type -> filters.get(type).isEmpty());
        if (wanted) {
            client.nodes().list().forEach(node -> changed(node, false));
        }
    }

    /** Follows a change of a node. */
    public void changed(Node node, boolean removed) {
        if (removed || NodeEngines.isDown(node)) {
            nodes.remove(node.getId());
        } else if (wanted && !NodeEngines.kind(node).isEmpty()) {
            nodes.put(node.getId(), node);
            readers.computeIfAbsent(node.getId(),
                    id -> Thread.ofVirtual().name("osmia-engine-events").start(calls.wrap(() -> follow(id))));
        }
    }

    private void follow(String nodeId) {
        Instant from = since;
        Duration lead = null;
        do {
            if (nodes.get(nodeId) instanceof Node node) {
                lead = lead == null ? leadOfClock(nodeId) : lead;
                from = lead == null ? from : read(node, from, lead);
            }
        } while (!Uninterruptibles.awaitUninterruptibly(ending, PAUSE));
    }

    /**
     * How far the node's clock is ahead at least, so that an error never drops an event. Zero if the difference is too small to
     * be measured, and null if the node does not answer.
     */
    private @Nullable Duration leadOfClock(String nodeId) {
        Instant asked = Instant.now();
        try (EngineCall call = EngineCall.open(client.channel(), EngineCall.request(nodeId, "GET", "/_ping"))) {
            Instant there = Times.of(call.answer().getTime());
            Instant answered = Instant.now();
            return there.isBefore(asked) || there.isAfter(answered) ? Duration.between(answered, there) : Duration.ZERO;
        } catch (StatusRuntimeException e) {
            return null;
        }
    }

    /** Returns the time after the last event. */
    private Instant read(Node node, Instant from, Duration lead) {
        Instant next = from;
        EngineRequest.Builder request = EngineCall.request(node.getId(), "GET", "/events")
                .addQuery(EngineCall.pair("since", Long.toString(Math.max(0, from.plus(lead).getEpochSecond()))))
                .addQuery(EngineCall.pair("filters", "{\"type\":[\"container\"]}"));
        // Podman answers with no events if until has passed.
        if (NodeEngines.kind(node).equals("podman") && until.isBefore(Instant.now())) {
            request.addQuery(EngineCall.pair("stream", "false"));
        } else if (!until.equals(Instant.MAX)) {
            Instant end = until.plus(lead);
            request.addQuery(EngineCall.pair("until", end.getEpochSecond() + ".%09d".formatted(end.getNano())));
        }
        try (EngineCall call = EngineCall.open(client.channel(), request)) {
            BufferedReader lines = new BufferedReader(new InputStreamReader(call.body(), UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonElement event = JsonParser.parseString(line);
                Instant time = Instant.EPOCH.plusNanos(GoJson.number(event, "timeNano")).minus(lead);
                if (!time.isBefore(from) && !time.isAfter(until) && GoJson.text(event, "Type").equals("container")) {
                    pass(node, event.getAsJsonObject(), time);
                    next = Comparators.max(next, time.plusNanos(1));
                }
            }
        } catch (IOException | StatusRuntimeException e) {
            // The node or the client has gone. The request's thread notices the latter.
        }
        return next;
    }

    private void pass(Node node, JsonObject event, Instant time) throws IOException {
        String action = ACTIONS.getOrDefault(GoJson.text(event, "Action"), GoJson.text(event, "Action"));
        JsonElement actor = GoJson.member(event, "Actor");
        if (GoJson.member(actor, "Attributes") instanceof JsonObject attributes) {
            event.addProperty("Action", action);
            event.addProperty("time", time.getEpochSecond());
            event.addProperty("timeNano", ChronoUnit.NANOS.between(Instant.EPOCH, time));
            // Engines leave these three out from API 1.52 on.
            event.addProperty("status", action);
            event.addProperty("id", GoJson.text(actor, "ID"));
            event.addProperty("from", GoJson.text(attributes, "image"));
            attributes.remove(ContainerTasks.BACKUP_LABEL);
            attributes.remove(ContainerTasks.REQUEST_LABEL);
            attributes.addProperty("node.id", node.getId());
            attributes.addProperty("node.name", NodeName.of(node));
            attributes.addProperty("node.addr", node.getStatus().getAddr());
            if (matches(action, GoJson.text(actor, "ID"),
                    Maps.transformValues(attributes.asMap(), JsonElement::getAsString))) {
                out.write((event + "\n").getBytes(UTF_8));
            }
        }
    }

    private boolean matches(String action, String id, Map<String, String> attributes) {
        String name = attributes.getOrDefault("name", "");
        return filters.matches("event", word -> action.equals(word) || action.startsWith(word + ":"))
                && filters.matchesLabels("label", attributes)
                && filters.matches("container", reference -> id.startsWith(reference) || name.equals(reference)
                        || reference.equals(attributes.get("node.name") + "/" + name))
                && filters.matches("image",
                        image -> ImageNames.matches(image, "", List.of(attributes.getOrDefault("image", ""))));
    }

    /** Waits for the last events before the parameter {@code until}. */
    public void finish() {
        ending.countDown();
        Instant end = Instant.now().plus(GRACE);
        readers.values()
                .forEach(reader -> Uninterruptibles.joinUninterruptibly(reader, Duration.between(Instant.now(), end)));
    }

    @Override
    public void close() {
        ending.countDown();
        calls.close();
        readers.values().forEach(Uninterruptibles::joinUninterruptibly);
    }
}
