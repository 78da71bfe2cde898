package io.osmia.addon.routes;

import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Command;
import io.osmia.client.plugin.CommandException;
import io.osmia.client.plugin.Invocation;
import io.osmia.client.plugin.Syntax;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.util.IPAddress;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;

/** {@code osmia route}. */
@Component
public final class RouteCommand implements Command {

    private static final String NO_PROXY = "no proxy serves this route; run 'osmia route enable'";

    /** Reads the status, which is closed to teams. A caller gets only the rows of the services that it sees. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    volatile @Nullable OsmiaClient plugin;

    @Override
    public Syntax syntax() {
        return Syntax.group("route", "Expose services over HTTPS, through a reverse proxy on every node.",
                Syntax.command("enable", "Deploy the proxy, and order certificates for all routes.",
                        RouteCommand::enable)
                        .option("--email", "ADDRESS",
                                "Contact address for the CA; giving it accepts the CA's terms. Names below localhost need none.")
                        .option("--directory", "URL", "The ACME directory of another CA than Let's Encrypt.")
                        .option("--trusted-proxies", "SUBNETS",
                                "The addresses of a CDN or load balancer in front of the nodes, with commas; '' for none.")
                        .file("--stack", "Deploy this changed copy of 'osmia route stack'.")
                        .flag("--no-proxy", "Do not deploy the proxy; only order certificates, for your own proxy."),
                Syntax.command("upgrade", "Update the proxy to the newest images of its tags, without downtime.",
                        RouteCommand::upgrade)
                        .flag("--shipped-stack",
                                "Deploy the proxy stack that ships with this version of Osmia. Discards your changes, except --trusted-proxies."),
                Syntax.command("ls",
                        "List the routes, with their requests of the last five minutes, certificates and problems.",
                        this::list).listing(),
                Syntax.command("renew", "Order the certificate of a host now, without waiting for the next retry.",
                        this::renew)
                        .argument("HOST",
                                "The host name of a route, or one of the names in a secret with the driver acme."),
                Syntax.command("stack", "Print the stack file of the proxy.",
                        call -> stack().lines().forEach(call::println)),
                Syntax.command("ca", "Print the root certificate for names below localhost.", this::printRoot));
    }

    private static void upgrade(Invocation call) throws IOException {
        List<Service> services = ProxyStack.services(call);
        if (!call.isSet("--shipped-stack")) {
            services.forEach(service -> ProxyStack.renewImage(call, service));
            return;
        }
        call.osmia(stack(), "stack", "deploy", "--detach", "-c", "-", "routes");
        ProxyStack.services(call).stream().filter(RouteTable::isProxy)
                .forEach(proxy -> completeFlags(call, proxy, null, ProxyFlags.of(services).trustedProxies()));
    }

    private static void enable(Invocation call) throws IOException {
        if ((call.isSet("--stack") || call.isSet("--trusted-proxies")) && call.isSet("--no-proxy")) {
            throw new CommandException("--no-proxy excludes --stack and --trusted-proxies", 2);
        }
        Optional<String> trusted = call.option("--trusted-proxies").map(RouteCommand::subnets);
        String trustedBefore = ProxyFlags.of(call.client().services().list()).trustedProxies();
        List<String> words = new ArrayList<>(List.of("plugin", "set", "routes", "enabled=true"));
        setting(call, "email", "[^@\\s,?]+@[^@\\s,?]+", "ops@example.org").ifPresent(words::add);
        setting(call, "directory", "https://[\\w.:/~%\\[\\]-]+", "https://ca.example.org/directory")
                .ifPresent(words::add);
        call.osmia("", words.toArray(String[]::new));
        // A second call for another contact must not replace a stack that the user has changed.
        if (call.isSet("--stack") || (!call.isSet("--no-proxy")
                && call.client().services().list().stream().noneMatch(RouteTable::isProxy))) {
            call.osmia(call.option("--stack").orElse(stack()), "stack", "deploy", "--detach", "-c", "-", "routes");
        }
        if (!call.isSet("--no-proxy")) {
            call.client().services().list().stream().filter(RouteTable::isProxy)
                    .forEach(proxy -> completeFlags(call, proxy, trusted.orElse(null), trustedBefore));
        }
    }

    /**
     * Changes the service and not the stack, so that the user's other changes stay.
     *
     * @param given null to keep the trusted proxies, also over a new stack file that names none
     */
    private static void completeFlags(Invocation call, Service proxy, @Nullable String given, String before) {
        ProxyFlags flags = ProxyFlags.of(List.of(proxy));
        String trusted = given != null ? given : flags.trustedProxies().isEmpty() ? before : flags.trustedProxies();
        ProxyFlags wanted =
                (trusted.equals(flags.trustedProxies()) ? flags : flags.trusting(trusted)).withLongUploads();
        if (RouteTable.publishesIpv6(call.client())) {
            wanted = wanted.withIpv6Clients();
        }
        if (given != null && !wanted.trustedProxies().equals(given)) {
            throw new CommandException(
                    "the proxy has no entry points in its flags; set forwardedHeaders.trustedIPs in its own configuration");
        }
        if (wanted.equals(flags)) {
            return;
        }
        List<String> arguments = wanted.flags();
        call.client().services().update(proxy.getId(), spec -> {
            ServiceSpec.Builder changed = spec.toBuilder();
            changed.getTaskBuilder().getContainerBuilder().clearArgs().addAllArgs(arguments);
            return changed.build();
        });
        call.println("Updating the flags of service " + proxy.getSpec().getAnnotations().getName());
    }

    /** Traefik does not start with an invalid entry. */
    private static String subnets(String list) {
        return Stream.of(list.split("[,\\s]+")).filter(entry -> !entry.isEmpty()).map(entry -> {
            if (!IPAddress.isValid(entry) && !IPAddress.isValidWithNetMask(entry)) {
                throw new CommandException(
                        "write --trusted-proxies like 192.0.2.0/24,2001:db8::/32, not as '" + entry + "'", 2);
            }
            return entry;
        }).collect(Collectors.joining(","));
    }

    private void renew(Invocation call) {
        String host = call.value("HOST").toLowerCase(Locale.ROOT);
        RouteTable table = RouteTable.read(call.client());
        if (table.routes().stream().noneMatch(each -> each.route().host().equals(host))
                && table.secrets().values().stream().noneMatch(options -> options.names().contains(host))) {
            throw new CommandException("no route or secret has the host " + host + "; see 'osmia route ls'");
        }
        if (status(call).isEmpty()) {
            throw new CommandException("no certificates are ordered yet; run 'osmia route enable'");
        }
        RenewalRequest.in(call.client()).register("requests for new certificates").put(host, new RenewalRequest(host));
        call.println(
                "The leader orders the certificate now, unless it is your own; 'osmia route ls' shows the result.");
    }

    private static Optional<String> setting(Invocation call, String key, String pattern, String example) {
        return call.option("--" + key).map(value -> {
            if (!value.matches(pattern)) {
                throw new CommandException("write --" + key + " like " + example + ", not as '" + value + "'", 2);
            }
            return key + "=" + value;
        });
    }

    private static String stack() throws IOException {
        try (InputStream file = Objects.requireNonNull(RouteCommand.class.getResourceAsStream("stack.yml"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void list(Invocation call) {
        List<ServiceRoute> routes = RouteTable.routes(call.client(), call.client().services().list());
        ReadyCounts ready = new ReadyCounts(call.client(), routes);
        List<RouteStatus> parts = status(call);
        Map<String, RouteStatus.Row> status = new HashMap<>();
        parts.forEach(part -> status.putAll(part.routes()));
        TrafficCells traffic = TrafficCells.read(call.client());
        List<List<String>> rows = new ArrayList<>();
        for (ServiceRoute each : routes) {
            String address = each.route().address();
            RouteStatus.Row row =
                    status.getOrDefault(address, new RouteStatus.Row("", parts.isEmpty() ? NO_PROXY : ""));
            rows.add(List.of(address, each.serviceName() + switch (each.source()) {
                case ROUTE -> ":" + each.route().port();
                case PREVIEW -> ":" + each.route().port() + " (preview)";
                case PREVIOUS -> ":" + each.route().port() + " (old tasks)";
                case TRAEFIK -> " (labels)";
            }, ready.text(each), traffic.requests(address), traffic.errors(address), traffic.latency(address),
                    row.certificateEnd().replaceFirst("T(.....).*", " $1"),
                    row.problem()));
        }
        call.table(List.of("Route", "Service", "Ready", "Requests", "5xx", "Latency", "Certificate Ends", "Problem"),
                rows);
    }

    private void printRoot(Invocation call) {
        status(call).stream().map(RouteStatus::localRoot).findFirst()
                .orElseThrow(() -> new CommandException("there is no local CA yet; run 'osmia route enable'")).lines()
                .forEach(call::println);
    }

    /** Empty if routes were never enabled. */
    private List<RouteStatus> status(Invocation call) {
        return RouteStatus.in(Objects.requireNonNullElse(plugin, call.client())).all();
    }
}
