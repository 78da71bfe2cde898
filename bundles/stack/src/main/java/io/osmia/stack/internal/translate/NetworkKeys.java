package io.osmia.stack.internal.translate;

import io.osmia.model.PredefinedNetworks;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.model.StackInput;
import io.osmia.wire.PortNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Turns the networks of one machine into those of the cluster, and each name of a container into an alias. */
final class NetworkKeys {

    /** The options of a bridge that close it, with that value. Without them the network would be more open than it is meant to be. */
    private static final Pattern CLOSING = Pattern.compile(
            ".*\\.(enable_(icc|ip_masquerade)=(false|0)|host_binding_ipv4=(?!0\\.0\\.0\\.0).*)");

    private final Namespace namespace;
    private final StackInput input;
    private final Findings findings;
    private final List<Value> added = new ArrayList<>();

    NetworkKeys(Namespace namespace, StackInput input, Findings findings) {
        this.namespace = namespace;
        this.input = input;
        this.findings = findings;
    }

    Value translate(Value document) {
        Value services = document.get("services");
        Map<String, Value> renamed = new LinkedHashMap<>();
        services.map().forEach((name, service) -> findings.attempt(() -> {
            Value result = withAliases(withMode(withDependencies(service, services)), aliases(service, services))
                    .change("ports", ports -> ports.changeEach(NetworkKeys::withSource));
            if (renamed.put(namespace.serviceKey(name), result.named(namespace.serviceKey(name))) != null) {
                throw service
                        .problem("two services get the name " + namespace.serviceKey(name)
                                + " in the cluster; rename one of them");
            }
        }));
        Value networks =
                findings.changeEach(document.get("networks"), network -> network(network, document.get("name").text()));
        return document.put(services.with(renamed)).put(added.stream().reduce(networks, Value::put));
    }

    /** For a stack file: applies a {@code network_mode} that takes networks away. Swarm mode ignores those that add some. */
    Value confine(Value document) {
        Value services = findings.changeEach(document.get("services"), service -> {
            if (!service.get("network_mode").text("").matches("host|bridge|default")) {
                return withMode(service);
            }
            findings.unlikeCompose(service.get("network_mode"), "network_mode");
            return service;
        });
        return document.put(services).put(added.stream().reduce(document.get("networks"), Value::put));
    }

    /** Makes the port keep its clients' addresses, as under Compose. A program may trust those of private networks. */
    private static Value withSource(Value port) {
        return port.get("mode").text("").equalsIgnoreCase("host") ? port
                : port.byDefault("name", PortNames.PRESERVE_SOURCE);
    }

    /** Replaces the dots, which the name of a network cannot have. */
    private static String plain(String name) {
        return name.replace('.', '-');
    }

    private Value withDependencies(Value service, Value services) {
        Value dependencies = service.child("depends_on", null);
        for (Value link : service.get("links").list()) {
            String name = link.text().split(":", 2)[0];
            if (!services.has(name)) {
                throw link.problem("the stack has no service '" + name + "'; correct the link, or remove it");
            }
            dependencies = dependencies.put(link.child(namespace.serviceKey(name), null));
        }
        return service.put(service.get("depends_on").map().values().stream()
                .map(dependency -> dependency.named(namespace.serviceKey(dependency.key())))
                .reduce(dependencies, Value::put));
    }

    private Set<String> aliases(Value service, Value services) {
        Set<String> names = new TreeSet<>(List.of(service.key(), service.get("container_name").text("")));
        services.map().values().stream().flatMap(other -> other.get("links").texts().stream())
                .filter(link -> link.startsWith(service.key() + ":")).forEach(link -> names.add(link.split(":", 2)[1]));
        names.removeAll(List.of("", namespace.serviceKey(service.key())));
        return names;
    }

    private Value withAliases(Value service, Set<String> names) {
        if (names.isEmpty()) {
            return service;
        }
        Value joined = service.get("networks");
        names.forEach(name -> input.expanded(() -> joined.with(name).size() * joined.map().size()));
        return service.put((joined.map().isEmpty() ? joined.put(joined.child("default", null)) : joined)
                .changeEach(network -> network.key().equals(PredefinedNetworks.HOST) ? network
                        : network.append("aliases",
                                names.stream().filter(name -> !network.get("aliases").texts().contains(name))
                                        .map(network::with).toList())));
    }

    private Value withMode(Value service) {
        Value mode = service.get("network_mode");
        if (mode.text("").matches("|bridge|default")) {
            return service;
        }
        if (!service.get("networks").map().isEmpty()) {
            throw mode.problem("a service has either 'network_mode' or 'networks'; remove one of them");
        }
        added.add(switch (mode.text()) {
            case "host" -> mode.child(PredefinedNetworks.HOST, null).put("external", true);
            case "none" -> mode.child(namespace.serviceKey(service.key() + "-alone"), null).put("internal", true);
            default -> throw mode.problem("a service cannot have 'network_mode: " + mode.text()
                    + "'; join the same network and use the other's name, or run 'docker compose up' at the cluster's socket");
        });
        if (service.has("ports")) {
            findings.harmless(service.get("ports"), "ports beside network_mode");
        }
        return service.without("ports").put(mode.child("networks", null).put(added.getLast().with(null)));
    }

    private Value network(Value written, String stack) {
        if (written.get("external").isTrue()) {
            return written;
        }
        Value network = (written.key().contains(".") ? written.byDefault("name", stack + "_" + written.key()) : written)
                .change("name", name -> name.with(plain(name.text())))
                .change("driver_opts", options -> options.filter(this::isOptionOfOverlay))
                .change("ipam", ipam -> ipam.change("config", subnets -> subnets.filter(this::isIpv4)));
        Value driver = written.get("driver");
        return switch (driver.text("overlay")) {
            case "overlay" -> network;
            case "bridge", "default" -> network.without("driver").put("attachable", true);
            default -> throw driver.problem("a network of the cluster cannot have the driver " + driver.text()
                    + "; publish ports, or use 'network_mode: host'");
        };
    }

    private boolean isOptionOfOverlay(Value option) {
        if (CLOSING.matcher(option.key() + "=" + option.text("")).matches()) {
            throw option.problem("a network of the cluster cannot have the option " + option.key()
                    + "; use separate networks, 'internal: true', or an address in 'ports'");
        }
        boolean ofBridge = option.key().matches("com\\.docker\\.network\\.(bridge\\..*|enable_ipv6)");
        if (ofBridge) {
            findings.harmless(option, option.key());
        }
        return !ofBridge;
    }

    private boolean isIpv4(Value config) {
        boolean ipv6 = config.get("subnet").text().contains(":");
        if (ipv6) {
            findings.harmless(config, "an IPv6 subnet");
        }
        return !ipv6;
    }
}
