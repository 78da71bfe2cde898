package io.osmia.wire.engine;

import static io.osmia.wire.engine.EngineRoute.Trait.ARCHIVE;
import static io.osmia.wire.engine.EngineRoute.Trait.JSON;
import static io.osmia.wire.engine.EngineRoute.Trait.OUTPUT;
import static io.osmia.wire.engine.EngineRoute.Trait.READ;
import static io.osmia.wire.engine.EngineRoute.Trait.RESUMABLE;
import static io.osmia.wire.engine.EngineRoute.Trait.TASKS;
import static io.osmia.wire.engine.EngineRoute.Trait.TUNNEL;
import io.osmia.wire.osmia.EngineRequestOrBuilder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A route that nodes pass on to their engines. They refuse all others.
 *
 * @param name method and path, with a placeholder for the object, such as {@code GET /containers/{}/json}
 * @param argument the reference to the object; empty if the route has none
 */
public record EngineRoute(String name, String argument, Set<Trait> traits) {

    public enum Trait {
        /** Changes nothing and shows no files, so that viewers may use it. */
        READ,
        /** Allowed for the container of a task. */
        TASKS,
        /** The request has a JSON body. */
        JSON,
        /** The request has a body of any length. */
        ARCHIVE,
        /** The answer is the output of a program. */
        OUTPUT,
        /** The connection is upgraded to HTTP/2, for BuildKit. */
        TUNNEL,
        /** The request or its answer carries images, and can continue on another call. */
        RESUMABLE
    }

    /** The headers of a request that reach the engine. */
    public static final List<String> HEADERS = List.of("X-Registry-Auth", "X-Registry-Config",
            "X-Docker-Expose-Session-Uuid", "X-Docker-Expose-Session-Name", "X-Docker-Expose-Session-Sharedkey",
            "X-Docker-Expose-Session-Grpc-Method");

    private record Entry(String name, Pattern pattern, Set<Trait> traits) {}

    private static final String NAME = "(?<argument>\\w[\\w.-]*)";

    /** No segment begins with a dot, so a reference cannot lead to another route. */
    private static final String IMAGE = "(?<argument>\\w[\\w.:@-]*+(?:/\\w[\\w.:@-]*+){0,32})";

    private static final List<Entry> TABLE = List.of(
            entry(PathState.ROUTE),
            entry("GET /_ping", READ),
            entry("GET /version", READ),
            entry("GET /info", READ),
            entry("GET /events", READ),
            entry("GET /system/df", READ),
            entry("GET /containers/json", READ),
            entry("POST /containers/create", JSON),
            entry("POST /containers/prune"),
            entry("GET /containers/{}/json", READ, TASKS),
            entry("GET /containers/{}/logs", READ, TASKS, OUTPUT),
            entry("GET /containers/{}/stats", READ, TASKS),
            entry("POST /containers/{}/wait", READ, TASKS),
            // The caller chooses the arguments of ps, which can show the environment of the processes.
            entry("GET /containers/{}/top", TASKS),
            entry("GET /containers/{}/changes", TASKS),
            entry("GET /containers/{}/export", TASKS),
            entry("HEAD /containers/{}/archive", TASKS),
            entry("GET /containers/{}/archive", TASKS),
            entry("PUT /containers/{}/archive", TASKS, ARCHIVE),
            entry("POST /containers/{}/attach", TASKS, OUTPUT),
            entry("POST /containers/{}/resize", TASKS),
            entry("POST /containers/{}/kill", TASKS),
            entry("POST /containers/{}/exec", TASKS, JSON),
            entry("POST /containers/{}/start"),
            entry("POST /containers/{}/stop"),
            entry("POST /containers/{}/restart"),
            entry("POST /containers/{}/pause"),
            entry("POST /containers/{}/unpause"),
            entry("POST /containers/{}/rename"),
            entry("POST /containers/{}/update", JSON),
            entry("DELETE /containers/{}"),
            entry("POST /commit", JSON),
            entry("POST /exec/{}/start", TASKS, JSON, OUTPUT),
            entry("POST /exec/{}/resize", TASKS),
            entry("GET /exec/{}/json", READ, TASKS),
            entry("GET /images/json", READ),
            entry("GET /images/get", RESUMABLE),
            entry("POST /images/create", ARCHIVE),
            entry("POST /images/load", ARCHIVE, RESUMABLE),
            entry("POST /images/prune"),
            entry("GET /images/{image}/json", READ),
            entry("GET /images/{image}/history", READ),
            entry("GET /images/{image}/get", RESUMABLE),
            entry("POST /images/{image}/tag"),
            entry("POST /images/{image}/push"),
            entry("DELETE /images/{image}"),
            entry("POST /build", ARCHIVE),
            entry("POST /build/cancel"),
            entry("POST /build/prune"),
            entry("POST /grpc", TUNNEL),
            entry("POST /session", TUNNEL),
            entry("GET /volumes", READ),
            entry("POST /volumes/create", JSON),
            entry("POST /volumes/prune"),
            entry("GET /volumes/{}", READ),
            entry("DELETE /volumes/{}"),
            entry("GET /networks", READ),
            entry("POST /networks/create", JSON),
            entry("POST /networks/prune"),
            entry("GET /networks/{}", READ),
            entry("POST /networks/{}/connect", JSON),
            entry("POST /networks/{}/disconnect", JSON),
            entry("DELETE /networks/{}"));

    private static Entry entry(String name, Trait... traits) {
        return new Entry(name, Pattern.compile(name.replace("{}", NAME).replace("{image}", IMAGE)), Set.of(traits));
    }

    public static Optional<EngineRoute> of(EngineRequestOrBuilder request) {
        String line = request.getMethod() + " " + request.getPath();
        for (Entry entry : TABLE) {
            Matcher matcher = entry.pattern().matcher(line);
            if (entry.name().startsWith(request.getMethod() + " ") && matcher.matches()) {
                return Optional.of(new EngineRoute(
                        entry.name(), matcher.groupCount() == 0 ? "" : matcher.group("argument"), entry.traits()));
            }
        }
        return Optional.empty();
    }

    /** Whether the request has a known route with this trait. */
    public static boolean has(EngineRequestOrBuilder request, Trait trait) {
        return of(request).filter(route -> route.has(trait)).isPresent();
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }
}
