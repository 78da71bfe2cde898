package io.osmia.addon.routes;

import io.grpc.StatusRuntimeException;
import io.osmia.api.notification.Problem;
import io.osmia.client.TaskWithCondition;
import io.osmia.client.plugin.ControllerContext;
import io.osmia.client.plugin.Records;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Service;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the certificates to keep, the values of secrets, the status and the problems from a {@link RouteTable}. For one thread. */
final class RouteLoop {

    /** Problem: a route does not work. */
    private static final String ROUTE_FAILING = "route-failing";
    /** Problem: a secret of the driver {@code acme} gets no certificate. */
    private static final String CERTIFICATE_FAILING = "certificate-failing";
    /** Problem: routes are served, but a setting of the plugin is invalid or their state cannot be stored. */
    private static final String ROUTES_DEGRADED = "routes-degraded";
    /** Problem: the proxy of routes is older than the stack that this version ships. */
    private static final String PROXY_OUTDATED = "proxy-outdated";

    private final ControllerContext context;
    private final AcmeOrders acme;
    private final Certificates certificates;
    private final RouteChecks checks;
    private final String localRoot;
    private final String thumbprint;
    private final UserCertificates ofUser;
    private final SecretValues values;
    private final Records<RouteStatus> statuses;
    private final Map<Integer, RouteStatus> stored = new HashMap<>();

    RouteLoop(ControllerContext context, Settings settings, AcmeOrders acme, Certificates certificates,
            RouteChecks checks, String localRoot) throws CertificateException {
        this.context = context;
        this.acme = acme;
        this.certificates = certificates;
        this.checks = checks;
        this.localRoot = localRoot;
        this.thumbprint = acme.thumbprint();
        this.ofUser = UserCertificates.load(context.client(), settings.certificates());
        this.values = new SecretValues(certificates, thumbprint);
        this.statuses = RouteStatus.in(context.client()).register("the state of routes");
        statuses.all().forEach(part -> stored.put(part.part(), part));
    }

    /** After a failure the last values stay in use, also for proxies that start meanwhile. */
    void pass(RouteTable table, AcmeProvider provider) throws InterruptedException {
        try {
            update(table, provider);
        } catch (RuntimeException e) {
            // Without its message, which could quote a secret of the settings.
            context.report(List.of(Problem.critical(ROUTES_DEGRADED, "plugin", "", "routes",
                    "The routes were not updated, so the proxies keep their last configuration. Internal error: "
                            + e.getClass().getName() + " at "
                            + Stream.of(e.getStackTrace()).limit(2).toList())));
        }
    }

    /** The proxies get their values before anything that can be refused. */
    private void update(RouteTable table, AcmeProvider provider) throws InterruptedException {
        Probes probes =
                new Probes(thumbprint, table.proxyPorts(), !table.proxy().trustedProxies().isEmpty(), table.ipv6(),
                        this::isNode);
        ServedCertificates served = new ServedCertificates(table, ofUser.all(), certificates);
        if (certificates.keep(served.wanted(), probes)) {
            served = new ServedCertificates(table, ofUser.all(), certificates);
        }
        values.changed(table, served.byHost()).ifPresent(provider::publish);

        Map<String, RouteStatus.Row> rows = new HashMap<>();
        List<Problem> problems = problems(table, served, probes, rows);
        String error = ofUser.error();
        try {
            store(served.wanted(), rows);
        } catch (StatusRuntimeException e) {
            error = "The state of routes is not stored, so 'osmia route ls' is outdated: " + e.getMessage();
        }
        if (!error.isEmpty()) {
            problems.addFirst(Problem.warning(ROUTES_DEGRADED, "plugin", "", "routes", error));
        }
        context.report(problems);
    }

    private void store(Set<List<String>> wanted, Map<String, RouteStatus.Row> rows) {
        certificates.removeUnused(wanted);
        Records<RenewalRequest> requests = RenewalRequest.in(context.client());
        for (RenewalRequest request : requests.all()) {
            wanted.stream().filter(names -> Issued.covers(names, request.host())).forEach(certificates::renew);
            requests.remove(request.host());
        }
        for (RouteStatus part : RouteStatus.split(rows, localRoot)) {
            RouteStatus former = stored.get(part.part());
            if (former == null ? part.part() == 0 || !part.routes().isEmpty() : !part.equals(former)) {
                statuses.put(part.key(), part);
                stored.put(part.part(), part);
            }
        }
    }

    /** @param rows gets the status of each route */
    private List<Problem> problems(RouteTable table, ServedCertificates served, Probes probes,
            Map<String, RouteStatus.Row> rows) {
        Map<String, List<Failure>> byService = new TreeMap<>();
        for (ServiceRoute each : table.routes()) {
            String finding = finding(table, each, served, probes);
            Optional<Issued> certificate = Optional.ofNullable(served.byHost().get(each.route().host()));
            // A route and a router in labels may have the same host.
            rows.merge(each.route().address(),
                    new RouteStatus.Row(certificate.map(issued -> issued.end().toString()).orElse(""), finding),
                    (one, other) -> one.problem().length() > other.problem().length() ? one : other);
            if (!finding.isEmpty()) {
                byService.computeIfAbsent(each.service().getId(), _ -> new ArrayList<>())
                        .add(new Failure(each, finding,
                                !values.omits(each) && certificate.filter(Issued::lasts).isPresent()));
            }
        }
        checks.retain(table.routes().stream().map(ServiceRoute::route).collect(Collectors.toSet()));
        List<Problem> problems = new ArrayList<>();
        if (!table.proxy().withLongUploads().equals(table.proxy())) {
            problems.add(Problem.warning(PROXY_OUTDATED, "plugin", "", "routes", "The proxy aborts uploads after 60 s.")
                    .next("This command adds the missing flag, and replaces the proxies one by one.",
                            "osmia route enable"));
        } else if (table.ipv6() && !table.proxy().withIpv6Clients().equals(table.proxy())) {
            problems.add(Problem
                    .warning(PROXY_OUTDATED, "plugin", "", "routes",
                            "The proxy does not see the addresses of IPv6 clients.")
                    .next("This command adds the missing flag, and replaces the proxies one by one.",
                            "osmia route enable"));
        } else if (table.stackOutdated()) {
            problems.add(Problem
                    .warning(PROXY_OUTDATED, "plugin", "", "routes",
                            "This version of Osmia ships a newer stack for the proxy.")
                    .next("This command deploys it. If you have changed the stack, repeat your changes in 'osmia route stack' instead.",
                            "osmia route upgrade --shipped-stack"));
        }
        byService.values().forEach(failures -> problems.add(problem(failures)));
        table.secrets().forEach((secret, options) -> {
            String error = certificates.error(options.names());
            if (!error.isEmpty()) {
                problems.add(problem(CERTIFICATE_FAILING, "secret", secret.getId(),
                        secret.getSpec().getAnnotations().getName(),
                        "Certificate: " + error, certificates.get(options.names()).filter(Issued::lasts).isPresent()));
            }
        });
        return problems;
    }

    /** @param mild false without a certificate, and in the last tenth of its life */
    private record Failure(ServiceRoute of, String text, boolean mild) {}

    /** A service has one problem of a code. The addresses come first, because a long text is cut. */
    private static Problem problem(List<Failure> failures) {
        List<String> addresses = failures.stream().map(failure -> failure.of().route().address()).distinct().toList();
        String cause =
                (addresses.size() == 1 ? "" : addresses.size() + " routes fail: " + String.join(", ", addresses) + ". ")
                        + failures.stream()
                                .map(failure -> "Route " + failure.of().route().address() + ": " + failure.text())
                                .distinct().collect(Collectors.joining(". "));
        ServiceRoute first = failures.getFirst().of();
        return problem(ROUTE_FAILING, "service", first.service().getId(), first.serviceName(), cause,
                failures.stream().allMatch(Failure::mild)).next("", "osmia route ls");
    }

    private static Problem problem(String code, String kind, String id, String name, String cause, boolean mild) {
        return mild ? Problem.warning(code, kind, id, name, cause) : Problem.critical(code, kind, id, name, cause);
    }

    private String finding(RouteTable table, ServiceRoute each, ServedCertificates served, Probes probes) {
        String host = each.route().host();
        if (!table.isServed()) {
            return each.source() == ServiceRoute.Source.TRAEFIK || !served.names(host).isEmpty() ? ""
                    : "no proxy has its certificate; give your proxy a secret with the driver acme, and content=traefik or names="
                            + host;
        }
        if (values.omits(each)) {
            return "the proxy's configuration is too large, so this stack, the largest, is left out; remove some of its routes or labels";
        }
        Optional<Issued> issued = Optional.ofNullable(served.byHost().get(host));
        List<LabelRouter> routers =
                table.backends().get(each.route()) instanceof RouteTable.Backend backend ? backend.routers()
                        : List.of();
        boolean stopped =
                each.service().getSpec().hasReplicated() && each.service().getSpec().getReplicated().getReplicas() == 0;
        String finding = checks.finding(each.route(),
                List.of(each.service().getSpecVersion(), routers, issued.isPresent()), () -> {
                    boolean byHttp = served.names(host).equals(List.of(host)) && !LocalCa.serves(List.of(host))
                            && !host.startsWith("*") && acme.dnsOf(host).isEmpty();
                    return (byHttp ? probes.ofName(host, false) : Optional.<String>empty())
                            .or(() -> issued.filter(_ -> each.source() == ServiceRoute.Source.ROUTE && !stopped)
                                    .flatMap(certificate -> probes.ofProxy(each.route(), routers, certificate)));
                }, () -> isStarting(each.service()));
        String error = served.error(host);
        return error.contains(finding) ? error : error.isEmpty() ? finding : finding + "; " + error;
    }

    /** Whether no task gets traffic yet, and none has ended. The service's own problems report a start that takes too long. */
    private boolean isStarting(Service service) {
        List<TaskWithCondition> tasks = context.client()
                .tasksWithConditions(ListTasksRequest.Filters.newBuilder().addServiceIds(service.getId()).build());
        return !tasks.isEmpty() && tasks.stream().map(TaskWithCondition::condition)
                .allMatch(condition -> condition == TaskCondition.WAITING || condition == TaskCondition.STARTING);
    }

    private boolean isNode(String address) {
        return context.client().nodes().list().stream().anyMatch(node -> node.getStatus().getAddr().equals(address)
                || node.getManagerStatus().getAddr().startsWith(address + ":"));
    }
}
