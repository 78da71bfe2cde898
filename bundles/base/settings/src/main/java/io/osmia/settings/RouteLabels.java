package io.osmia.settings;

import io.osmia.wire.HttpRoute;
import io.osmia.wire.RouteMiddleware;
import io.osmia.wire.TraefikLabels;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Routed services and their proxies meet in the ingress network (rule 5.8). */
public final class RouteLabels {

    static final List<String> KEYS = List.of(HttpRoute.LABEL, HttpRoute.PREVIEW_LABEL, HttpRoute.PROXY_LABEL);

    private RouteLabels() {}

    /** The routes of a service, with those of its preview. */
    public static List<HttpRoute> of(ServiceSpec spec) {
        return needIngress(spec.getAnnotations()) ? Stream.of(ServiceSettings.ROUTE, ServiceSettings.PREVIEW_ROUTE)
                .flatMap(setting -> setting.of(spec).stream()).toList() : List.of();
    }

    public static boolean needIngress(Annotations service) {
        return service.getLabelsCount() > 0
                && KEYS.stream().anyMatch(key -> !service.getLabelsOrDefault(key, "").isEmpty());
    }

    /** A middleware without effect could be a password. */
    static Optional<String> problem(List<RouteMiddleware> middlewares, ServiceSpec spec) {
        TraefikLabels labels = new TraefikLabels(spec.getAnnotations().getLabelsMap());
        try {
            middlewares.forEach(middleware -> middleware.options(labels));
        } catch (IllegalArgumentException e) {
            return Optional.ofNullable(e.getMessage());
        }
        List<HttpRoute> routes = of(spec);
        return middlewares.stream().filter(middleware -> routes.stream().noneMatch(middleware::appliesTo)).findFirst()
                .map(middleware -> "the service has no route " + middleware.address() + "; add it to "
                        + HttpRoute.LABEL);
    }
}
