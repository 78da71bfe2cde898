package io.osmia.addon.routes;

import io.osmia.api.notification.Problem;
import io.osmia.api.secrets.SecretAnswer;
import io.osmia.client.plugin.ControllerContext;
import io.osmia.wire.HttpRoute;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the certificates to keep, the values of secrets, the status and the problems from a {@link RouteTable}. For one thread. */
final class RouteLoop {

    /** Problem: a route does not work. */
    private static final String ROUTE_FAILING = "route-failing";
    /** Problem: a secret of the driver {@code acme} gets no certificate. */
    private static final String CERTIFICATE_FAILING = "certificate-failing";

    private final ControllerContext context;
    private final AcmeOrders acme;
    private final Certificates certificates;
    private final RouteChecks checks;
    private final String localRoot;
    private final String thumbprint;
    private final List<Issued> usersCertificates;
    private final Records<RouteStatus> statuses;
    private @Nullable RouteStatus status;
    private List<?> inputOfValues = List.of();

    RouteLoop(ControllerContext context, Settings settings, AcmeOrders acme, Certificates certificates,
            RouteChecks checks, String localRoot) {
        this.context = context;
        this.acme = acme;
        this.certificates = certificates;
        this.checks = checks;
        this.localRoot = localRoot;
        this.thumbprint = acme.thumbprint();
        this.usersCertificates = usersCertificates(settings);
        this.statuses = RouteStatus.in(context.client()).register("the state of routes");
    }

    private static List<Issued> usersCertificates(Settings settings) {
        try {
            return Issued.ofUser(settings.certificates());
        } catch (CertificateException e) {
            throw new IllegalArgumentException("setting certificates: " + e.getMessage(), e);
        }
    }

    /** Returns the values of the secrets if they may have changed. */
    Optional<Map<String, SecretAnswer>> pass(RouteTable table) {
        Probes probes = new Probes(thumbprint, table.proxyPorts(), this::isNode);
        List<String> hosts =
                table.isServed() ? table.routes().stream().map(route -> route.route().host()).distinct().toList()
                        : List.of();
        List<List<String>> ofSecrets =
                table.secrets().values().stream().map(SecretOptions::names).filter(names -> !names.isEmpty()).toList();
        Set<List<String>> wanted = new LinkedHashSet<>(ofSecrets);
        hosts.stream().filter(host -> ofUser(host).isEmpty()).forEach(host -> wanted.add(List.of(host)));
        certificates.keep(wanted, probes);
        report(table, probes);

        List<Issued> served = hosts.stream().flatMap(host -> certificate(host).stream()).distinct().toList();
        List<?> input = List.of(table.backends(), table.secrets(), served,
                ofSecrets.stream().map(names -> List.of(certificates.get(names), certificates.error(names))).toList());
        if (input.equals(inputOfValues)) {
            return Optional.empty();
        }
        inputOfValues = input;
        Map<String, SecretAnswer> values = new HashMap<>();
        table.secrets().forEach((secret, options) -> values.put(secret.getSpec().getAnnotations().getName(),
                value(options, table, served)));
        return Optional.of(values);
    }

    private SecretAnswer value(SecretOptions options, RouteTable table, List<Issued> served) {
        return switch (options.content()) {
            case TRAEFIK -> SecretAnswer.of(TraefikFile.of(table.backends(), served, options.challenge()));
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

    private void report(RouteTable table, Probes probes) {
        Map<String, RouteStatus.Row> rows = new TreeMap<>();
        List<Problem> problems = new ArrayList<>();
        for (ServiceRoute each : table.routes()) {
            HttpRoute route = each.route();
            String problem = table.isServed() ? finding(each, probes)
                    : each.source() == ServiceRoute.Source.TRAEFIK ? "" : RouteCommand.NO_PROXY;
            rows.put(route.address(), new RouteStatus.Row(
                    certificate(route.host()).map(issued -> issued.end().toString()).orElse(""), problem));
            if (!problem.isEmpty()) {
                problems.add(problem(ROUTE_FAILING, "service", each.service().getId(), each.serviceName(),
                        "Route " + route.address() + ": " + problem, certificate(route.host())));
            }
        }
        table.secrets().forEach((secret, options) -> {
            String error = certificates.error(options.names());
            if (!error.isEmpty()) {
                problems.add(problem(CERTIFICATE_FAILING, "secret", secret.getId(),
                        secret.getSpec().getAnnotations().getName(), "Certificate: " + error,
                        certificates.get(options.names())));
            }
        });
        checks.retain(table.routes().stream().map(ServiceRoute::route).collect(Collectors.toSet()));
        context.report(problems);
        RouteStatus next = new RouteStatus(rows, localRoot);
        if (!next.equals(status)) {
            statuses.put("", next);
            status = next;
        }
    }

    /** Critical without a certificate, and in the last tenth of its life. */
    private static Problem problem(String code, String kind, String id, String name, String cause,
            Optional<Issued> certificate) {
        boolean lasts =
                certificate.filter(issued -> issued.end().minus(issued.lifetime().dividedBy(10)).isAfter(Instant.now()))
                        .isPresent();
        return (lasts ? Problem.warning(code, kind, id, name, cause) : Problem.critical(code, kind, id, name, cause))
                .next("", kind.equals("service") ? "osmia route ls" : "");
    }

    private String finding(ServiceRoute each, Probes probes) {
        String host = each.route().host();
        Optional<Issued> own = ofUser(host);
        Optional<Issued> issued = certificate(host);
        String error = own
                .map(mine -> mine.end().minus(Duration.ofDays(21)).isAfter(Instant.now()) ? ""
                        : "your certificate ends at " + mine.end() + "; replace it in the setting certificates")
                .orElseGet(() -> certificates.error(List.of(host)));
        boolean stopped =
                each.service().getSpec().hasReplicated() && each.service().getSpec().getReplicated().getReplicas() == 0;
        String finding = checks.finding(each.route(), () -> {
            boolean byHttp = own.isEmpty() && !LocalCa.serves(List.of(host)) && !host.startsWith("*")
                    && acme.dnsOf(host).isEmpty();
            return (byHttp ? probes.ofName(host) : Optional.<String>empty())
                    .or(() -> issued.filter(_ -> each.source() == ServiceRoute.Source.ROUTE && !stopped)
                            .flatMap(certificate -> probes.ofPort(each.route(), certificate)));
        });
        return Stream.of(finding, error).filter(text -> !text.isEmpty()).distinct().collect(Collectors.joining("; "));
    }

    private Optional<Issued> certificate(String host) {
        return ofUser(host).or(() -> certificates.get(List.of(host)));
    }

    private Optional<Issued> ofUser(String host) {
        return usersCertificates.stream().filter(own -> Issued.covers(own.names(), host))
                .max(Comparator.comparing(Issued::end));
    }

    private boolean isNode(String address) {
        return context.client().nodes().list().stream().anyMatch(node -> node.getStatus().getAddr().equals(address)
                || node.getManagerStatus().getAddr().startsWith(address + ":"));
    }
}
