package io.osmia.docker.api.containers;

import com.google.common.primitives.Ints;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.osmia.docker.api.routing.Filters;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Routes;
import io.osmia.http.HttpException;
import io.osmia.model.ContainerTasks;
import io.osmia.wire.Times;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.Container;
import io.osmia.wire.osmia.ContainerPort;
import io.osmia.wire.osmia.EngineContainer;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code GET /containers/json}, from the leader's memory. */
final class ContainerList {

    private static final List<String> STATES = List.of(
            "created", "restarting", "running", "removing", "paused", "exited", "dead", ContainerTasks.UNREACHABLE);

    private static final Pattern PORTS = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?(?:/(tcp|udp|sctp))?");

    private ContainerList() {}

    static void addTo(Routes routes) {
        routes.add("GET /containers/json", ContainerList::list);
    }

    private static void list(Request request) throws IOException {
        Filters filters = request.filters("ancestor", "before", "exited", "expose", "health", "id", "is-task", "label",
                "name", "network", "node", "publish", "since", "status", "volume");
        check(filters, "status", STATES::contains, String.join(", ", STATES));
        for (String key : List.of("publish", "expose")) {
            check(filters, key, PORTS.asMatchPredicate(), "80, 80-90 or 53/udp");
        }
        int limit = Objects.requireNonNullElse(Ints.tryParse(request.parameter("limit")), 0);
        boolean all = request.flag("all") || limit > 0
                || Stream.of("status", "before", "since").anyMatch(key -> !filters.get(key).isEmpty());
        ClusterContainers containers = new ClusterContainers(request);
        Instant before = created(containers, filters.get("before")).orElse(Instant.MAX);
        Instant since = created(containers, filters.get("since")).orElse(Instant.MIN);
        boolean tasks = filters.matchesFlag("is-task", true);
        boolean others = filters.matchesFlag("is-task", false);
        Predicate<String> names = filters.pattern("name");
        List<Container> found = containers.list(all).stream()
                .filter(container -> (container.getServiceId().isEmpty() ? others : tasks)
                        && created(container).isBefore(before) && created(container).isAfter(since)
                        && matches(filters, names, container))
                .limit(limit > 0 ? limit : Long.MAX_VALUE)
                .toList();
        Instant now = Instant.now();
        request.response().stream(list -> {
            for (Container container : found) {
                list.add(new ContainerSummary(container, now));
            }
        });
    }

    private static void check(Filters filters, String key, Predicate<String> valid, String examples)
            throws HttpException {
        for (String value : filters.get(key)) {
            if (!valid.test(value)) {
                throw new HttpException(400, "invalid filter '" + key + "=" + value + "'; use " + examples);
            }
        }
    }

    private static Optional<Instant> created(ClusterContainers containers, List<String> references)
            throws HttpException {
        return references.isEmpty() ? Optional.empty() : Optional.of(created(containers.get(references.getFirst())));
    }

    private static Instant created(Container container) {
        return Times.of(container.getEngine().getCreatedAt());
    }

    private static boolean matches(Filters filters, Predicate<String> names, Container container) {
        EngineContainer engine = container.getEngine();
        return filters.matchesLabels("label", engine.getLabelsMap())
                && filters.matches("id", engine.getId()::startsWith)
                && (names.test(engine.getName()) || names.test("/" + engine.getName())
                        || filters.get("name").contains(container.getNodeName() + "/" + engine.getName()))
                && filters.matches("node",
                        node -> node.equals(container.getNodeName()) || node.equals(container.getNodeId()))
                && filters.matches("status", engine.getState()::equals)
                && filters.matches("health", (engine.getHealth().isEmpty() ? "none" : engine.getHealth())::equals)
                && filters.matches("exited",
                        code -> engine.getState().equals("exited")
                                && code.equals(Integer.toString(engine.getExitCode())))
                && filters.matches("ancestor", image -> isOf(image, engine))
                && filters.matches("publish", range -> hasPort(range, engine, ContainerPort::getPublished))
                && filters.matches("expose", range -> hasPort(range, engine, ContainerPort::getTarget))
                && filters.matches("network", network -> isIn(network, engine))
                && filters.matches("volume", volume -> mounts(volume, engine));
    }

    /** Docker also finds the images that are built on the given one. */
    private static boolean isOf(String image, EngineContainer engine) {
        return ImageNames.matches(image, engine.getImageId(), List.of(engine.getImage()));
    }

    private static boolean hasPort(String text, EngineContainer engine, ToIntFunction<ContainerPort> number) {
        Matcher range = PORTS.matcher(text);
        return range.matches() && engine.getPortsList().stream()
                .filter(port -> port.getProtocol().equals(Objects.requireNonNullElse(range.group(3), "tcp")))
                .mapToInt(number)
                .anyMatch(port -> port >= Integer.parseInt(range.group(1))
                        && port <= Integer.parseInt(Objects.requireNonNullElse(range.group(2), range.group(1))));
    }

    private static boolean isIn(String network, EngineContainer engine) {
        return JsonParser.parseString(engine.getNetworksJson()) instanceof JsonObject networks
                && (networks.has(network) || networks.asMap().values().stream()
                        .anyMatch(endpoint -> GoJson.text(endpoint, "NetworkID").startsWith(network)));
    }

    private static boolean mounts(String volume, EngineContainer engine) {
        return JsonParser.parseString(engine.getMountsJson()) instanceof JsonArray mounts && mounts.asList().stream()
                .anyMatch(mount -> Stream.of("Name", "Source", "Destination")
                        .anyMatch(key -> GoJson.text(mount, key).equals(volume)));
    }
}
