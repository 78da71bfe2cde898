package io.osmia.proxy.internal;

import com.google.common.base.CharMatcher;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.osmia.wire.engine.EngineRoute;
import io.osmia.wire.engine.EngineRoute.Trait;
import io.osmia.wire.engine.EngineVersions;
import io.osmia.wire.osmia.EngineAnswer;
import io.osmia.wire.osmia.EnginePair;
import io.osmia.wire.osmia.EngineRequest;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Sends requests to the engine on this machine, each on a connection of its own. */
public record LocalEngine(Path socket, EngineVersions versions) {

    private static final CharMatcher PRINTABLE = CharMatcher.inRange(' ', '~');

    /** Limit for the node's own questions. The request of a client lasts as long as the client waits. */
    private static final Duration BOUND = Duration.ofMinutes(1);

    /** Asks the engine for its versions. */
    static LocalEngine at(Path socket) throws IOException {
        try (EngineConnection ping = unversioned(socket, "/_ping")) {
            String newest = ping.readAnswer(false).getHeadersList().stream()
                    .filter(header -> header.getName().equalsIgnoreCase("Api-Version"))
                    .map(EnginePair::getValue).findFirst().orElse("");
            return new LocalEngine(socket, EngineVersions.of(newest, () -> {
                try (EngineConnection version = unversioned(socket, "/version")) {
                    version.readAnswer(false);
                    return new String(version.body().readAllBytes(), StandardCharsets.UTF_8);
                }
            }));
        }
    }

    private static EngineConnection unversioned(Path socket, String path) throws IOException {
        return send(socket, bytes("GET " + path + " HTTP/1.1\r\nHost: docker\r\nConnection: close\r\n\r\n"))
                .within(BOUND);
    }

    /** @param query names and values in turn; a parameter with an empty value is left out */
    static EngineRequest.Builder request(String method, String path, String... query) {
        EngineRequest.Builder request = EngineRequest.newBuilder().setMethod(method).setPath(path);
        for (int i = 0; i < query.length; i += 2) {
            if (!query[i + 1].isEmpty()) {
                request.addQueryBuilder().setName(query[i]).setValue(query[i + 1]);
            }
        }
        return request;
    }

    /** @param label {@code KEY} or {@code KEY=VALUE}; empty for all containers */
    List<JsonElement> containers(String label) throws IOException {
        String filters = label.isEmpty() ? "" : "&filters=" + encoded("{\"label\":[\"" + label + "\"]}");
        return get("/containers/json?all=1" + filters).orElse(null) instanceof JsonArray all ? all.asList() : List.of();
    }

    /** The JSON at this path; empty if the engine has no such object. */
    public Optional<JsonElement> get(String path) throws IOException {
        return text(path).map(JsonParser::parseString);
    }

    /** Podman's past events of a container, from this time on. */
    List<JsonElement> events(String containerId, Instant since) throws IOException {
        return text("/events?stream=false&since=" + since.getEpochSecond() + "&filters="
                + encoded("{\"container\":[\"" + containerId + "\"]}"))
                .orElse("").lines().map(JsonParser::parseString).toList();
    }

    private Optional<String> text(String path) throws IOException {
        EngineRequest request = EngineRequest.newBuilder().setMethod("GET").setPath(path).build();
        try (EngineConnection connection = open(request).within(BOUND)) {
            EngineAnswer answer = connection.readAnswer(false);
            String body = new String(connection.body().readAllBytes(), StandardCharsets.UTF_8);
            if (answer.getStatus() != 200 && answer.getStatus() != 404) {
                throw new IOException("it answers with " + answer.getStatus() + " " + body.strip());
            }
            return answer.getStatus() == 200 ? Optional.of(body) : Optional.empty();
        }
    }

    /** Sends a request with its JSON; an archive has to follow in chunks. The path must be that of an {@link EngineRoute}. */
    public EngineConnection open(EngineRequest request) throws IOException {
        byte[] json = EngineRoute.has(request, Trait.JSON) ? bytes(request.getJson()) : new byte[0];
        String protocol = EngineRoute.has(request, Trait.TUNNEL) ? "h2c" : "tcp";
        StringBuilder head = new StringBuilder(request.getMethod() + " " + target(request) + " HTTP/1.1\r\n")
                .append("Host: docker\r\n")
                .append(request.getUpgrade() ? "Connection: Upgrade\r\nUpgrade: " + protocol + "\r\n"
                        : "Connection: close\r\n")
                // The type is never the client's: the engine would read parameters from a form.
                .append(EngineRoute.has(request, Trait.ARCHIVE)
                        ? "Content-Type: application/x-tar\r\nTransfer-Encoding: chunked\r\n"
                        : "Content-Type: application/json\r\nContent-Length: " + json.length + "\r\n");
        request.getHeadersList().stream()
                .filter(header -> EngineRoute.HEADERS.stream().anyMatch(header.getName()::equalsIgnoreCase))
                .forEach(header -> head.append(
                        header.getName() + ": " + PRINTABLE.retainFrom(header.getValue()) + "\r\n"));
        return send(socket, bytes(head + "\r\n"), json);
    }

    private static EngineConnection send(Path socket, byte[]... request) throws IOException {
        EngineConnection connection = new EngineConnection(socket);
        try {
            connection.write(request);
            return connection;
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    private String target(EngineRequest request) {
        String query = request.getQueryList().stream()
                .map(pair -> encoded(pair.getName()) + "=" + encoded(pair.getValue()))
                .collect(Collectors.joining("&"));
        return versions.prefix(request.getVersion()) + request.getPath() + (query.isEmpty() ? "" : "?" + query);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
