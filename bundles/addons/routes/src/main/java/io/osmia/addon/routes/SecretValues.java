package io.osmia.addon.routes;

import io.osmia.api.secrets.SecretAnswer;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Derives the values of the secrets with the driver {@code acme}. It calls no manager, so it works on a full store too. */
final class SecretValues {

    private final Certificates certificates;
    private final String thumbprint;
    private final Set<String> omitted = new HashSet<>();
    private List<?> lastInput = List.of();

    SecretValues(Certificates certificates, String thumbprint) {
        this.certificates = certificates;
        this.thumbprint = thumbprint;
    }

    /** By the name of the secret; empty if they are the same as in the last call. */
    Optional<Map<String, SecretAnswer>> changed(RouteTable table, Map<String, Issued> byHost) {
        List<?> input = List.of(table, byHost, table.secrets().values().stream()
                .map(options -> List.of(certificates.get(options.names()), certificates.error(options.names())))
                .toList());
        if (input.equals(lastInput)) {
            return Optional.empty();
        }
        omitted.clear();
        Map<String, SecretAnswer> values = new HashMap<>();
        table.secrets().forEach((secret, options) -> values.put(secret.getSpec().getAnnotations().getName(),
                value(options, table, byHost)));
        lastInput = input;
        return Optional.of(values);
    }

    /** Whether the proxy's file had no room for the route's stack. */
    boolean omits(ServiceRoute route) {
        return omitted.contains(ServiceRoute.owner(route.service()));
    }

    private SecretAnswer value(SecretOptions options, RouteTable table, Map<String, Issued> byHost) {
        return switch (options.content()) {
            case TRAEFIK -> SecretAnswer.of(
                    fitting(table.routes(), routes -> TraefikFile.of(table, routes, byHost, options.challenge())));
            case THUMBPRINT -> SecretAnswer.of(thumbprint);
            case NGINX -> SecretAnswer.of("location ~ ^" + Probes.CHALLENGE_PATH
                    + "([-_a-zA-Z0-9]+)$ { default_type text/plain; return 200 $1." + thumbprint + "; }\n");
            case CERTIFICATE -> {
                String error = certificates.error(options.names());
                yield certificates.get(options.names()).map(issued -> SecretAnswer.of(issued.pem()))
                        .orElse(SecretAnswer.unavailable(error.isEmpty() ? "its certificate is being ordered" : error));
            }
        };
    }

    /** Leaves out the largest stacks until the file fits into a secret. The limit of routes does not bound rules and chains. */
    private String fitting(List<ServiceRoute> routes, Function<List<ServiceRoute>, String> writer) {
        String file = writer.apply(routes);
        if (file.length() > SecretAnswer.MAX_BYTES) {
            Map<String, Integer> sizes = routes.stream()
                    .collect(Collectors.groupingBy(route -> ServiceRoute.owner(route.service()),
                            TreeMap::new,
                            Collectors.collectingAndThen(Collectors.toList(), own -> writer.apply(own).length())));
            while (file.length() > SecretAnswer.MAX_BYTES) {
                omitted.add(Collections.max(sizes.entrySet(), Map.Entry.comparingByValue()).getKey());
                sizes.keySet().removeAll(omitted);
                file = writer.apply(routes.stream().filter(route -> !omits(route)).toList());
            }
        }
        return file;
    }
}
