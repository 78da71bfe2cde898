package io.osmia.addon.baseline;

import io.osmia.api.admission.ReviewedNetwork;
import io.osmia.api.admission.ReviewedObject;
import io.osmia.api.admission.ReviewedService;
import io.osmia.api.admission.ReviewedService.Use;
import io.osmia.api.admission.TeamFacts;
import io.osmia.api.executor.Port;
import io.osmia.wire.HttpRoute;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/** The rules about the ports, names and addresses that teams share. */
final class NetworkRules {

    /** SSH, DNS, and the default ports of engines, swarm and Osmia. A published port takes the traffic from the machine. */
    private static final Set<Integer> OF_MACHINES = Set.of(22, 53, 2375, 2376, 2377, 4242, 4243, 4789, 7946);

    private static final Set<String> OPTIONS = Set.of("encrypted", "com.docker.network.driver.mtu");

    private NetworkRules() {}

    static void check(Review review) {
        if (review.object() instanceof ReviewedNetwork network) {
            if (!OPTIONS.containsAll(network.driver().options().keySet())) {
                review.refuse("networks", "teams may only set the network options encrypted and mtu", "driver_opts");
            }
            network.subnets().stream().filter(subnet -> subnet.matches("[^/]*/0*(\\d|1[0-5])"))
                    .forEach(subnet -> review.refuse("networks",
                            "the subnet " + subnet + " is larger than /16, and all teams share the addresses", "ipam"));
        } else if (review.object() instanceof ReviewedService service) {
            ports(review, service.ports().stream().map(Port::published).filter(port -> port != 0).distinct().toList());
            service.uses().stream()
                    .filter(use -> use.kind().equals("network") && !Set.of("host", "bridge").contains(use.name()))
                    .forEach(use -> names(review, service, use));
            if (isOnBridge(service) && review.former().filter(NetworkRules::isOnBridge).isEmpty()) {
                review.refuse("default-bridge",
                        "without a network the service would share the engine's bridge with other teams;"
                                + " create a network in the stack, and add it with --network",
                        "networks");
            }
        }
    }

    /** A route puts it into the ingress network. So may a port, but a policy does not see its mode. */
    private static boolean isOnBridge(ReviewedObject object) {
        return object instanceof ReviewedService service && !WorkloadRules.isProcess(service)
                && !service.labels().containsKey(HttpRoute.LABEL)
                && service.uses().stream()
                        .noneMatch(use -> use.kind().equals("network") && !use.name().equals("bridge"));
    }

    private static void ports(Review review, List<Integer> ports) {
        TeamFacts team = review.team();
        BitSet kept = new BitSet();
        if (team.ports().isEmpty() && !ports.isEmpty()) {
            review.cluster().teams()
                    .forEach(other -> other.ports().forEach(range -> kept.set(range.first(), range.last() + 1)));
        }
        for (int port : ports) {
            if (!team.ownsPort(port)
                    && (!team.ports().isEmpty() || port < 0 || kept.get(port) || OF_MACHINES.contains(port)
                            || review.cluster().servicesWithPort(port).stream().anyMatch(review::isForeign))) {
                review.refuseUnless(review.teamFlag("--ports"), "ports",
                        "the port " + port + " is not one of the team's ports",
                        "ports", String.valueOf(port));
            }
        }
    }

    /** Each alias and the host name answer in the whole network. */
    private static void names(Review review, ReviewedService service, Use network) {
        String stack = service.labels().getOrDefault("com.docker.stack.namespace", "");
        // A stack gives each service its short name as an alias, so short names pass. Tasks find those of their own stack first.
        network.aliases().stream().filter(alias -> !(isShort(alias) && service.name().equals(stack + "_" + alias)))
                .forEach(alias -> name(review, network, alias, "networks"));
        String hostname = review.expanded(service.workload().hostname());
        if (!isShort(hostname)) {
            name(review, network, hostname, "hostname");
        }
    }

    private static boolean isShort(String name) {
        return name.matches("[a-zA-Z0-9+-]*");
    }

    private static void name(Review review, Use network, String name, String key) {
        TeamFacts team = review.team();
        // No name of the public DNS has an underscore in its first part.
        boolean internal = name.matches("[^.]*(_.*)?");
        boolean own = !name.contains("{") && (team.ownsHost(name) || (internal && team.ownsName(name)));
        // The proxy and other services of operators may join the team's own network.
        if (!own && (!team.ownsName(network.name()) || review.cluster().teams().stream()
                .filter(other -> !other.name().equals(team.name()))
                .anyMatch(other -> other.networks().contains(network.name()) || other.ownsHost(name)
                        || (name.contains("_") && other.ownsName(name))))) {
            review.refuse("aliases",
                    "in the network " + network.name() + ", the name " + name
                            + " could conflict with a name of another team",
                    key);
        }
    }
}
