package io.osmia.wire;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The routers and middlewares in the labels of one service. As in Traefik, the case of keys does not matter. */
public final class TraefikLabels {

    private static final String PREFIX = "traefik.";

    private final NavigableMap<String, String> labels = new TreeMap<>();

    public TraefikLabels(Map<String, String> written) {
        written.forEach((key, value) -> {
            if (key.regionMatches(true, 0, PREFIX, 0, PREFIX.length())) {
                labels.put(lower(key).substring(PREFIX.length()), value);
            }
        });
    }

    /** Traefik compares keys by Unicode's case folding, for which some other letters equal those of ASCII. */
    public static String lower(String text) {
        return text.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
    }

    public boolean isEmpty() {
        return labels.isEmpty();
    }

    public boolean isEnabled() {
        return "true".equalsIgnoreCase(labels.get("enable"));
    }

    /**
     * The options of each router, by its name. None with {@code traefik.enable=false}.
     *
     * @param protocol {@code http} or {@code tcp}
     */
    public Map<String, Map<String, String>> routers(String protocol) {
        return "false".equalsIgnoreCase(labels.get("enable")) ? Map.of() : objects(protocol + ".routers");
    }

    /** The options of each middleware for HTTP, by its name. */
    public Map<String, Map<String, String>> middlewares() {
        return objects("http.middlewares");
    }

    private Map<String, Map<String, String>> objects(String kind) {
        Map<String, Map<String, String>> objects = new TreeMap<>();
        labels.subMap(kind + ".", kind + "/").forEach((key, value) -> {
            String[] parts = key.substring(kind.length() + 1).split("\\.", 2);
            objects.computeIfAbsent(parts[0], _ -> new TreeMap<>()).put(parts.length < 2 ? "" : parts[1], value);
        });
        return objects;
    }

    /** The names for which routers ask a resolver. A router's {@code tls.domains} take the place of the hosts in its rule. */
    public List<String> certificateNames() {
        return Stream.of("http", "tcp").flatMap(protocol -> routers(protocol).values().stream())
                .filter(router -> router.containsKey("tls.certresolver")).flatMap(router -> {
                    String domains = router.keySet().stream().filter(key -> key.startsWith("tls.domains["))
                            .map(router::get).collect(Collectors.joining(","));
                    return (domains.isEmpty() ? TraefikRule.of(router.getOrDefault("rule", "")).hosts()
                            : TraefikRule.names(domains)).stream();
                }).distinct().toList();
    }
}
