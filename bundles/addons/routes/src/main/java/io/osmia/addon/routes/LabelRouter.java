package io.osmia.addon.routes;

import io.osmia.wire.TraefikLabels;
import io.osmia.wire.TraefikRule;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A router in Traefik's labels to which routes leave its requests, whether Traefik serves it or not.
 *
 * @param guards whether it may refuse requests, such as those without a password
 */
record LabelRouter(String name, Service service, TraefikRule rule, boolean guards) {

    /** Without the routers that only redirect plain HTTP, and those that neither work nor guard. */
    static List<LabelRouter> of(List<Service> services) {
        Set<String> redirects = new HashSet<>();
        Set<String> others = new HashSet<>();
        services.forEach(service -> labels(service).middlewares().forEach(
                (name, options) -> (options.containsKey("redirectscheme.scheme") ? redirects : others).add(name)));
        redirects.removeAll(others);
        List<LabelRouter> routers = new ArrayList<>();
        for (Service service : services) {
            TraefikLabels labels = labels(service);
            labels.routers("http").forEach((name, options) -> {
                boolean guards = options.entrySet().stream().anyMatch(option -> mayGuard(option, redirects));
                if (guards
                        || (labels.isEnabled() && options.keySet().stream().anyMatch(key -> key.startsWith("tls")))) {
                    routers.add(
                            new LabelRouter(name, service, TraefikRule.of(options.getOrDefault("rule", "")), guards));
                }
            });
        }
        return routers;
    }

    /** An unknown option may be a mistyped {@code middlewares}. */
    private static boolean mayGuard(Map.Entry<String, String> option, Set<String> redirects) {
        return option.getKey().equals("middlewares")
                ? !redirects.containsAll(TraefikRule.names(option.getValue().replaceAll("@(swarm|docker)", "")))
                : !option.getKey().matches(
                        "rule(syntax)?|entrypoints|priority|service|observability.*|tls(\\.certresolver|\\.domains.*)?");
    }

    /** Traefik ignores the labels of the containers, but a password there was meant to count. */
    static TraefikLabels labels(Service service) {
        Map<String, String> all = new HashMap<>(service.getSpec().getTask().getContainer().getLabelsMap());
        all.putAll(service.getSpec().getAnnotations().getLabelsMap());
        return new TraefikLabels(all);
    }

    /** A wildcard has a lower priority than routers anyway, and the broken rule of another stack must not close it. */
    boolean precedes(ServiceRoute other) {
        String host = other.route().host();
        String path = other.route().path();
        boolean sameStack = ServiceRoute.owner(service).equals(ServiceRoute.owner(other.service()));
        boolean related = service.getId().equals(other.service().getId()) || (sameStack && guards && rule.readable()
                && rule.paths().stream().anyMatch(each -> !each.equals("/")));
        boolean named = host.startsWith("*")
                ? sameStack && rule.hosts().stream().anyMatch(each -> Issued.covers(List.of(host), each))
                : rule.hosts().contains(host) || rule.hosts().contains(host + ".");
        return (named || (!rule.limited() && related))
                && (guards || path.isEmpty() || rule.paths().stream().anyMatch(each -> each.startsWith(path)));
    }
}
