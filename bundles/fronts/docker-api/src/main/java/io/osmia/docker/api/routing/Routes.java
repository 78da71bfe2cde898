package io.osmia.docker.api.routing;

import io.osmia.http.HttpException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The table of routes. The first route whose method and pattern match a request answers it. */
public final class Routes {

    public interface Handler {
        void handle(Request request) throws IOException;
    }

    /** @param argument the part of the path that stands in the place of {@code {}}; empty if the route has none */
    public record Match(Handler handler, String argument) {}

    private record Route(String text, String method, Pattern path, Handler handler) {}

    private final List<Route> routes = new ArrayList<>();

    /**
     * @param route a method and a path without the version, such as {@code GET /services/{}}. The path is a regular
     *     expression, in which {@code {}} stands for the reference to an object; a reference may contain slashes
     */
    public Routes add(String route, Handler handler) {
        String[] parts = route.split(" ", 2);
        routes.add(new Route(route, parts[0], Pattern.compile(parts[1].replace("{}", "(?<argument>.+)")), handler));
        return this;
    }

    /** The routes as they were added. */
    public List<String> texts() {
        return routes.stream().map(Route::text).toList();
    }

    /** A handler that always answers with this error. */
    public static Handler refusal(int status, String message) {
        return _ -> {
            throw new HttpException(status, message);
        };
    }

    public Optional<Match> find(String method, String path) {
        for (Route route : routes) {
            Matcher matcher = route.path().matcher(path);
            if (route.method().equals(method) && matcher.matches()) {
                return Optional.of(new Match(route.handler(),
                        matcher.namedGroups().isEmpty() ? "" : matcher.group("argument")));
            }
        }
        return Optional.empty();
    }
}
