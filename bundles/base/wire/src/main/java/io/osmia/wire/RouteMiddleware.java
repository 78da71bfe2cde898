package io.osmia.wire;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An entry of the label {@value #LABEL}.
 *
 * @param address host and path of one route; empty for all routes of the service
 * @param name a middleware in the service's own labels, or with {@code @PROVIDER} one that Traefik knows
 */
public record RouteMiddleware(String address, String name) {

    public static final String LABEL = "osmia.route.middlewares";

    private static final Pattern FORM = Pattern.compile("(?:([^=,]+)=)?([\\w-]{1,100}(?:@[a-z]{1,20})?)");
    private static final int MOST = 100;

    /** Traefik refuses the file with all routes for one unknown option or malformed value, so only these are copied into it. */
    private static final Pattern OPTION = Pattern.compile(
            "(basicauth\\.(users|realm)|ipallowlist\\.sourcerange|redirectregex\\.(regex|replacement)|stripprefix\\.prefixes"
                    + "|headers\\.custom(request|response)headers\\.[a-z][a-z0-9-]{0,99})\n[ -~&&[^ ,]][ -~]{0,4000}"
                    + "|(ipallowlist\\.ipstrategy\\.depth|ratelimit\\.(average|burst)|headers\\.stsseconds)\n[1-9][0-9]{0,8}"
                    + "|(basicauth\\.removeheader|redirectregex\\.permanent)\n(true|false)|compress\ntrue");

    /** @throws IllegalArgumentException with a message for the user */
    public static List<RouteMiddleware> parse(String label) {
        return label.isBlank() ? List.of() : Stream.of(label.split(",", MOST)).map(entry -> {
            Matcher form = FORM.matcher(entry.strip());
            if (!form.matches()) {
                throw new IllegalArgumentException(
                        "give up to " + MOST + " entries such as auth or shop.example.org/admin=auth");
            }
            return new RouteMiddleware(
                    form.group(1) == null ? "" : HttpRoute.parse(form.group(1) + ":80").getFirst().address(),
                    form.group(2));
        }).toList();
    }

    public boolean appliesTo(HttpRoute route) {
        return address.isEmpty() || address.equals(route.address());
    }

    /**
     * The options in the service's labels; none for a middleware of a provider.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public Map<String, String> options(TraefikLabels labels) {
        if (name.contains("@")) {
            return Map.of();
        }
        String prefix = "traefik.http.middlewares." + name + ".";
        Map<String, String> options = labels.middlewares().getOrDefault(TraefikLabels.lower(name), Map.of());
        if (options.keySet().stream().map(key -> key.split("\\.", 2)[0]).distinct().count() != 1) {
            throw new IllegalArgumentException(
                    "the service needs labels " + prefix + "TYPE.* of one type; write " + name
                            + "@swarm for a middleware of another service");
        }
        options.forEach((key, value) -> {
            if (!OPTION.matcher(key + "\n" + value).matches()) {
                throw new IllegalArgumentException("routes do not support the option or the value in the label "
                        + prefix + key + "; correct it, or let Traefik read it as " + name + "@swarm");
            }
        });
        return options;
    }
}
