package io.osmia.addon.routes;

import io.osmia.wire.HttpRoute;
import io.osmia.wire.TraefikLabels;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A route that a service asks for. */
record ServiceRoute(HttpRoute route, Service service, Source source) {

    enum Source {
        ROUTE,
        PREVIEW,
        /** A route of the previous spec that outdated tasks still serve. Its service has that spec. */
        PREVIOUS,
        /** A router in Traefik's labels with a certresolver. It only needs its certificate, and has no port here. */
        TRAEFIK
    }

    static List<ServiceRoute> of(Service service) {
        Map<String, String> labels = service.getSpec().getAnnotations().getLabelsMap();
        return Stream.of(
                valid(() -> HttpRoute.parse(labels.getOrDefault(HttpRoute.LABEL, "")))
                        .map(route -> new ServiceRoute(route, service, Source.ROUTE)),
                valid(() -> HttpRoute.parse(labels.getOrDefault(HttpRoute.PREVIEW_LABEL, "")))
                        .map(route -> new ServiceRoute(route, service, Source.PREVIEW)),
                new TraefikLabels(labels).certificateNames().stream()
                        .flatMap(name -> valid(() -> List.of(HttpRoute.host(name)))).distinct()
                        .map(host -> new ServiceRoute(new HttpRoute(host, "", 0), service, Source.TRAEFIK)))
                .flatMap(routes -> routes).toList();
    }

    /** The routes of the previous spec that the service no longer has. They keep the labels of that spec, such as a password. */
    static List<ServiceRoute> removed(Service service) {
        Set<String> current = of(service).stream().map(each -> each.route().address()).collect(Collectors.toSet());
        return of(service.toBuilder().setSpec(service.getPreviousSpec()).build()).stream()
                .filter(each -> each.source() == Source.ROUTE && !current.contains(each.route().address()))
                .map(each -> new ServiceRoute(each.route(), each.service(), Source.PREVIOUS)).toList();
    }

    /** Managers refuse invalid routes, but not Traefik's labels; one service must not stop the routes of others. */
    private static <T> Stream<T> valid(Supplier<List<T>> parser) {
        try {
            return parser.get().stream();
        } catch (IllegalArgumentException e) {
            return Stream.empty();
        }
    }

    String serviceName() {
        return service.getSpec().getAnnotations().getName();
    }

    Map<String, String> labels() {
        return service.getSpec().getAnnotations().getLabelsMap();
    }

    /** The service's stack; outside of stacks, its name. */
    static String owner(Service service) {
        Annotations annotations = service.getSpec().getAnnotations();
        return annotations.getLabelsOrDefault("com.docker.stack.namespace", annotations.getName());
    }
}
