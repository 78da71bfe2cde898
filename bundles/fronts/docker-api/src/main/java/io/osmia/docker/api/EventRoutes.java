package io.osmia.docker.api;

import io.grpc.Status;
import io.osmia.client.OsmiaClient;
import io.osmia.docker.api.containers.ContainerEvents;
import io.osmia.docker.api.routing.Filters;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Response;
import io.osmia.docker.api.routing.Routes;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ListChangesRequest;
import io.osmia.wire.osmia.ListChangesResponse;
import io.osmia.wire.osmia.OverviewsGrpc;
import io.osmia.wire.swarmkit.WatchActionKind;
import io.osmia.wire.swarmkit.WatchGrpc;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code GET /events}: the changes of a watch and the events of containers, one line for each. */
final class EventRoutes {

    private static final List<String> TYPES = List.of("service", "node", "network", "secret", "config");
    /** Keys that select objects of an engine, and so exclude the changes of the watch. */
    private static final List<String> ENGINE_TYPES = List.of("container", "image", "volume", "plugin", "daemon");
    private static final int ALL_ACTIONS = WatchActionKind.WATCH_ACTION_CREATE_VALUE
            | WatchActionKind.WATCH_ACTION_UPDATE_VALUE | WatchActionKind.WATCH_ACTION_REMOVE_VALUE;

    private EventRoutes() {}

    static void addTo(Routes routes) {
        routes.add("GET /events", EventRoutes::events);
    }

    private static void events(Request request) throws IOException {
        Filters filters = request.filters(Stream.of(TYPES, ENGINE_TYPES, List.of("type", "event", "scope", "label"))
                .flatMap(List::stream).toArray(String[]::new));
        Instant start = Instant.now();
        Instant since = request.time("since").orElse(Instant.MIN);
        Optional<Instant> until = request.time("until");
        WatchGrpc.WatchBlockingStub watch = WatchGrpc.newBlockingStub(request.client().channel());
        if (until.isPresent()) {
            watch = watch.withDeadlineAfter(Duration.between(Instant.now(), until.get()));
        }
        WatchRequest.Builder wanted = WatchRequest.newBuilder().setIncludeOldObject(true);
        TYPES.forEach(type -> wanted.addEntriesBuilder().setKind(type).setActionValue(ALL_ACTIONS));
        List<Event> past = since.equals(Instant.MIN) ? List.of() : replay(request, wanted);
        Iterator<WatchMessage> messages = watch.watch(wanted.build());
        // The first message confirms the watch, so a client that has the headers misses no change.
        boolean open = hasNext(messages);
        OutputStream out = request.exchange().stream(200, "application/json");
        out.flush();
        ContainerEvents.Lines lines = line -> {
            synchronized (out) {
                out.write(line);
                out.flush();
            }
        };
        for (Event event : past) {
            if (!event.time().isBefore(since) && !event.time().isAfter(until.orElse(Instant.MAX))
                    && matches(filters, event)) {
                lines.write(Response.line(event));
            }
        }
        try (ContainerEvents containers = new ContainerEvents(request, filters, start, lines)) {
            for (; open; open = hasNext(messages)) {
                for (WatchMessage.Event change : messages.next().getEventsList()) {
                    Event event = Event.of(change, Instant.now());
                    if (!event.time().isBefore(since) && matches(filters, event)) {
                        lines.write(Response.line(event));
                    }
                    if (change.getObject().hasNode()) {
                        containers.changed(change.getObject().getNode(), event.action().equals("remove"));
                    }
                }
            }
            containers.finish();
        }
    }

    /** Returns the events that the manager remembers, and lets the watch begin after them. */
    private static List<Event> replay(Request request, WatchRequest.Builder watch) throws IOException {
        ListChangesResponse past = OverviewsGrpc.newBlockingStub(request.client().channel())
                .withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .listChanges(ListChangesRequest.newBuilder().setWatch(watch).build());
        watch.setResumeFrom(past.getVersion());
        return past.getChangesList().stream()
                .map(change -> Event.of(change.getEvent(), Times.of(change.getRemovedAt()))).toList();
    }

    private static boolean hasNext(Iterator<WatchMessage> messages) {
        return ExpectedStatus.emptyOn(messages::hasNext, Status.Code.DEADLINE_EXCEEDED)
                .orElse(false);
    }

    private static boolean matches(Filters filters, Event event) {
        String name = event.attributes().getOrDefault("name", "");
        return filters.matches("type", event.type()::equals)
                && filters.matches("event", event.action()::equals)
                && filters.matches("scope", "swarm"::equals)
                && filters.matchesLabels("label", event.attributes())
                && ENGINE_TYPES.stream().allMatch(type -> filters.get(type).isEmpty())
                && TYPES.stream().allMatch(type -> filters.matches(type, prefix -> type.equals(event.type())
                        && (event.id().startsWith(prefix) || name.startsWith(prefix))));
    }
}
