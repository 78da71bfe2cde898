package io.osmia.addon.routes;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import io.osmia.wire.HttpRoute;
import io.osmia.wire.RouteMiddleware;
import io.osmia.wire.TraefikLabels;
import io.osmia.wire.TraefikRule;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes Traefik's dynamic configuration, as JSON, which is YAML too. Equal input gives equal bytes on every manager. */
final class TraefikFile {

    /** Marks the answer to a request whose router or middleware Traefik does not have. */
    static final String CLOSED_HEADER = "Osmia-Route-Closed";

    private static final String OWN = "osmia";
    private static final String CLOSED = "osmia-closed";
    /** Traefik's default priority is the length of the rule. */
    private static final int EXACT_HOST = 1_000;
    /** Above the stack's redirection of plain HTTP. */
    private static final int FORWARDED = 100_001;
    private static final int CHALLENGE = 200_000;
    /** Of the rules of all routers that precede one route. */
    private static final int LONGEST_RULES = 8_000;
    private static final Set<String> LISTS =
            Set.of("basicauth.users", "ipallowlist.sourcerange", "stripprefix.prefixes");

    private final Map<String, Object> routers = new TreeMap<>();
    private final Map<String, Object> services = new TreeMap<>();
    private final Map<String, Object> middlewares = object(OWN, object("retry", object("attempts", 3)));
    private final boolean behindProxies;

    /** The hosts whose route leaves requests to routers. A wildcard must not get those while such a router is broken. */
    private final List<String> guardedHosts;

    private TraefikFile(RouteTable table) {
        behindProxies = !table.proxy().trustedProxies().isEmpty();
        guardedHosts = table.backends().entrySet().stream()
                .filter(route -> route.getKey().path().isEmpty() && !route.getValue().routers().isEmpty())
                .map(route -> route.getKey().host()).filter(host -> !host.startsWith("*")).toList();
    }

    /** The text is in ASCII. */
    static String of(RouteTable table, List<ServiceRoute> routes, Map<String, Issued> byHost, String challenge) {
        TraefikFile file = new TraefikFile(table);
        for (ServiceRoute each : routes) {
            if (table.backends().get(each.route()) instanceof RouteTable.Backend backend) {
                file.add(each, backend);
            }
        }
        if (!challenge.isEmpty()) {
            file.addChallenge(challenge);
        }
        // A kept connection would stay with a task that an update has taken out of the virtual address.
        Map<String, Object> transport =
                object("maxIdleConnsPerHost", -1, "forwardingTimeouts", object("dialTimeout", "2s"));
        Map<String, Object> http = object("routers", file.routers, "services", file.services, "serversTransports",
                object(OWN, transport), "middlewares", file.middlewares);
        // Traefik refuses empty sections.
        http.values().removeIf(Map.of()::equals);
        List<?> certificates =
                routes.stream().flatMap(each -> Stream.ofNullable(byHost.get(each.route().host()))).distinct()
                        .map(each -> object("certFile", Pem.blocks(each.pem(), "CERTIFICATE"), "keyFile",
                                Pem.blocks(each.pem(), "PRIVATE KEY")))
                        .toList();
        return escaped(
                new GsonBuilder().disableHtmlEscaping().create().toJson(certificates.isEmpty() ? object("http", http)
                        : object("http", http, "tls", object("certificates", certificates))));
    }

    /** Traefik expands templates in the file, and YAML forbids some characters. Both can only occur inside of strings. */
    private static String escaped(String json) {
        StringBuilder text = new StringBuilder(json.length());
        for (int i = 0; i < json.length(); i++) {
            char next = json.charAt(i);
            if (next > '~' || (next == '{' && json.startsWith("{{", i))) {
                text.append("\\u").append(HexFormat.of().toHexDigits(next));
            } else {
                text.append(next);
            }
        }
        return text.toString();
    }

    private void add(ServiceRoute each, RouteTable.Backend backend) {
        HttpRoute route = each.route();
        boolean wildcard = route.host().startsWith("*");
        String rule = (wildcard ? "HostRegexp(`^[^.]+" + route.host().substring(1).replace(".", "[.]") + "$`)"
                : "Host(`" + route.host() + "`)")
                + (route.path().isEmpty() ? ""
                        : " && (Path(`" + route.path() + "`) || PathPrefix(`" + route.path() + "/`))");
        if (wildcard) {
            rule += guardedHosts.stream().filter(host -> Issued.covers(List.of(route.host()), host))
                    .map(host -> " && !Host(`" + host + "`)").collect(Collectors.joining());
        }
        String name = route.routerName();
        int priority = (wildcard ? 2 : EXACT_HOST) + route.path().length();
        List<TraefikRule> preceding = backend.routers().stream().map(LabelRouter::rule).distinct().toList();
        if (!preceding.isEmpty()) {
            addClosed(name + "-labels", rule, -1);
            if (!preceding.stream().allMatch(TraefikRule::readable)
                    || preceding.stream().mapToInt(other -> other.text().length()).sum() > LONGEST_RULES) {
                return;
            }
            // Priorities would not do: Traefik drops a broken router, and finds a new one only when it polls.
            rule += preceding.stream().map(other -> " && !(" + other.text() + ")").collect(Collectors.joining());
        }
        List<String> chain = addMiddlewares(each);
        if (chain.size() > 1 || backend.addresses().isEmpty()) {
            // Otherwise a route with a shorter path would get the requests of a dropped router.
            addClosed(name + "-closed", rule, priority - 1);
        }
        if (!backend.addresses().isEmpty()) {
            String service = each.serviceName() + "-" + each.source() + "-" + route.port();
            String scheme = "h2c".equals(each.labels().get(HttpRoute.SCHEME_LABEL)) ? "h2c://" : "http://";
            addService(service, backend.addresses().stream().map(address -> scheme + address + ":" + route.port()));
            addRouter(name, rule, priority, service, chain);
        }
    }

    /** Returns the names for the router. */
    private List<String> addMiddlewares(ServiceRoute each) {
        List<String> chain = new ArrayList<>();
        try {
            for (RouteMiddleware middleware : RouteMiddleware
                    .parse(each.labels().getOrDefault(RouteMiddleware.LABEL, ""))) {
                if (middleware.appliesTo(each.route())) {
                    chain.add(addMiddleware(each, middleware));
                }
            }
        } catch (IllegalArgumentException storedByAnotherVersion) {
            chain.add("invalid@internal");
        }
        chain.add(OWN);
        return chain;
    }

    private String addMiddleware(ServiceRoute each, RouteMiddleware middleware) {
        if (middleware.name().contains("@")) {
            return middleware.name();
        }
        String name = middleware.name() + "-" + each.service().getId()
                + (each.source() == ServiceRoute.Source.PREVIOUS ? "-previous" : "");
        middlewares.computeIfAbsent(name, _ -> nested(middleware.options(new TraefikLabels(each.labels()))));
        return name;
    }

    private static JsonObject nested(Map<String, String> options) {
        JsonObject root = new JsonObject();
        options.forEach((key, value) -> {
            List<String> path = List.of(key.split("\\.", -1));
            JsonObject parent = root;
            for (String part : path.subList(0, path.size() - 1)) {
                parent = parent.asMap().computeIfAbsent(part, _ -> new JsonObject()).getAsJsonObject();
            }
            parent.add(path.getLast(),
                    new Gson().toJsonTree(LISTS.contains(key) ? value.strip().split(" *, *", 0) : value));
        });
        return root;
    }

    /** A service without servers answers 503. */
    private void addClosed(String name, String rule, int priority) {
        services.put(CLOSED, object("loadBalancer", object("serversTransport", OWN)));
        middlewares.put(CLOSED, object("headers", object("customResponseHeaders", object(CLOSED_HEADER, "1"))));
        addRouter(name, rule, priority, CLOSED, List.of(CLOSED));
    }

    private void addRouter(String name, String rule, int priority, String service, List<String> chain) {
        routers.put(name,
                object("rule", rule, "priority", priority, "service", service, "middlewares", chain, "tls", object()));
        if (behindProxies) {
            // Traefik keeps this header only from trusted proxies, which have ended the client's TLS.
            routers.put(name + HttpRoute.FORWARDED_ROUTER,
                    object("rule", rule + " && Header(`X-Forwarded-Proto`, `https`)",
                            "priority", FORWARDED + priority, "service", service, "middlewares", chain));
        }
    }

    /** Also with TLS, for a proxy that redirects all requests. */
    private void addChallenge(String url) {
        String rule = "PathPrefix(`" + Probes.CHALLENGE_PATH + "`)";
        routers.put("challenge",
                object("rule", rule, "priority", CHALLENGE, "service", "challenge", "middlewares", List.of(OWN)));
        routers.put("challenge-tls",
                object("rule", rule, "priority", CHALLENGE, "service", "challenge", "tls", object()));
        addService("challenge", Stream.of(url));
    }

    private void addService(String name, Stream<String> urls) {
        services.put(name, object("loadBalancer",
                object("serversTransport", OWN, "servers", urls.map(url -> object("url", url)).toList())));
    }

    private static Map<String, Object> object(Object... keysAndValues) {
        Map<String, Object> object = new TreeMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            object.put((String) keysAndValues[i], keysAndValues[i + 1]);
        }
        return object;
    }
}
