package io.osmia.docker.api.routing;

import com.google.gson.JsonObject;
import io.osmia.client.Catalog;
import io.osmia.client.OsmiaClient;
import io.osmia.docker.api.json.Json;
import io.osmia.http.HttpException;
import io.osmia.http.HttpExchange;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.Version;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request that a route has matched, with Docker's conventions for parameters and bodies.
 *
 * @param version minor version of the API that the client speaks
 * @param argument the reference to an object in the path
 */
public record Request(HttpExchange exchange, int version, String argument) {

    private static final Set<String> FALSE = Set.of("", "0", "no", "false", "none");
    private static final Pattern UNIX_TIME = Pattern.compile("(\\d{1,11})(?:\\.(\\d{1,9}))?");

    /** The cluster's API, with the rights of this request's caller. */
    public OsmiaClient client() throws HttpException {
        return OsmiaClient.over(exchange.api().orElseThrow(Errors::notAManager));
    }

    public ControlGrpc.ControlBlockingStub control() throws HttpException {
        return client().control();
    }

    /** The object that the path refers to. */
    public <T> T object(Function<OsmiaClient, Catalog<T>> kind) throws HttpException {
        return find(kind, argument);
    }

    /** The object that the path refers to, for an update: that must not be merged into a follower's old copy. */
    public <T> T latest(Function<OsmiaClient, Catalog<T>> kind) throws HttpException {
        return object(client -> kind.apply(client.linearizable()));
    }

    /** Unlike {@link Catalog#get}, this lists no names for a suggestion: clients probe for objects as a matter of routine. */
    public <T> T find(Function<OsmiaClient, Catalog<T>> kind, String reference) throws HttpException {
        Catalog<T> catalog = kind.apply(client());
        return catalog.find(reference)
                .orElseThrow(() -> new HttpException(404, catalog.kind() + " " + reference + " not found"));
    }

    /** Empty if the query does not have it. */
    public String parameter(String name) {
        return exchange.query().getOrDefault(name, List.of()).stream().findFirst().orElse("");
    }

    public boolean flag(String name) {
        return !FALSE.contains(parameter(name).strip().toLowerCase(Locale.ROOT));
    }

    /** The version of the object that the client has read before this update. */
    public Version objectVersion(String kind) throws HttpException {
        try {
            return Version.newBuilder().setIndex(Long.parseUnsignedLong(parameter("version"))).build();
        } catch (NumberFormatException e) {
            throw new HttpException(400, "invalid " + kind + " version '" + parameter("version")
                    + "': send the Version.Index of the " + kind + " as the parameter version");
        }
    }

    /** Clients send 0 for no time. */
    public Optional<Instant> time(String name) throws HttpException {
        String text = parameter(name);
        return text.isEmpty() || text.equals("0") ? Optional.empty() : Optional.of(parseTime(name, text));
    }

    public static Instant parseTime(String name, String text) throws HttpException {
        Matcher unix = UNIX_TIME.matcher(text);
        if (unix.matches()) {
            String fraction = Objects.requireNonNullElse(unix.group(2), "") + "000000000";
            return Instant.ofEpochSecond(Long.parseLong(unix.group(1)), Long.parseLong(fraction.substring(0, 9)));
        }
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException e) {
            throw new HttpException(400, "invalid value for " + name + ": '" + text + "'; use Unix time or RFC 3339");
        }
    }

    public Filters filters(String... keys) throws HttpException {
        return Filters.parse(parameter("filters"), Set.of(keys));
    }

    /** Credentials for a registry, as the client has encoded them; empty if it has sent none. */
    public String registryAuth() {
        return exchange.header("X-Registry-Auth").orElse("");
    }

    /** Reads the body; call this once. */
    public JsonObject body() throws IOException {
        try {
            return Json
                    .parse(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(exchange.readBody())).toString());
        } catch (CharacterCodingException e) {
            throw new HttpException(400, "invalid JSON: the request body is not in UTF-8");
        }
    }

    public Response response() {
        return new Response(exchange);
    }
}
