package io.osmia.control.calls;

import io.grpc.Status;
import io.osmia.control.Refusal;
import io.osmia.control.internal.rules.ClusterRules;
import io.osmia.model.PortList;
import io.osmia.model.PortNumber;
import io.osmia.roles.Ids;
import io.osmia.settings.ClusterLimit;
import io.osmia.settings.NodeFirewalls;
import io.osmia.settings.RouteLabels;
import io.osmia.store.By;
import io.osmia.store.Exemptions;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.HttpRoute;
import io.osmia.wire.KeptPortMarks;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.NetworkSpec;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the networks and published ports of a service against the cluster (rules 1.4.12 to 1.4.14). */
final class ServiceNetworks {

    private static final String INGRESS = "ingress";

    private ServiceNetworks() {}

    /**
     * Checks the networks, and makes the ingress network when the first service publishes a port on every node.
     *
     * @param stored the service's current spec, whose networks are not checked again
     */
    static void prepare(Tx tx, ServiceSpec spec, ServiceSpec stored, Ids ids) {
        List<NetworkAttachmentConfig> news = new ArrayList<>(NetworkUse.overlays(spec));
        news.removeAll(NetworkUse.named(stored));
        for (NetworkAttachmentConfig config : news) {
            Network network = tx.get(Table.NETWORKS, config.getTarget());
            if (network == null) {
                throw Refusal.notFound("network", config.getTarget()).exception();
            }
            if (NetworkUse.isIngress(network)) {
                throw Refusal.invalid("Service cannot be explicitly attached to the ingress network \""
                        + network.getSpec().getAnnotations().getName() + '"')
                        .exception();
            }
        }
        List<NetworkAttachmentConfig> overlays = NetworkUse.overlays(spec);
        if (!overlays.isEmpty() && overlays.size() < NetworkUse.named(spec).size() && overlays.stream()
                .map(config -> tx.get(Table.NETWORKS, config.getTarget()))
                .allMatch(network -> network != null && network.getSpec().getInternal())) {
            throw Refusal.invalid("network bridge cannot be the only way out of a task with internal networks;"
                    + " add a network that is not internal instead").exception();
        }
        if (NetworkUse.publishes(spec) && NetworkUse.ingress(tx).isEmpty()) {
            makeIngress(TeamTx.whole(tx), ids);
        }
    }

    private static void makeIngress(Tx tx, Ids ids) {
        NetworkSpec.Builder spec = NetworkSpec.newBuilder().setIngress(true);
        spec.getAnnotationsBuilder().setName(INGRESS);
        // Empty but present, as in SwarmKit: Go clients dereference these fields.
        spec.getDriverConfigBuilder();
        spec.getIpamBuilder().getDriverBuilder();
        StoreAccess.create(tx, Table.NETWORKS, Network.newBuilder().setId(ids.next()).setSpec(spec).build(),
                Refusal.precondition("service needs ingress network, but no ingress network is present; make one, "
                        + "or remove the ordinary network with the name ingress"));
    }

    /**
     * Refuses a route or a published port that another service uses.
     *
     * @param serviceId the service to check, whose own ports are no conflict
     * @param stored its current spec; an unchanged endpoint is not checked again
     */
    static Optional<Refusal> conflict(View view, String serviceId, ServiceSpec spec, ServiceSpec stored) {
        return routeConflict(view, serviceId, spec, stored).or(() -> portConflict(view, serviceId, spec, stored));
    }

    private static Optional<Refusal> routeConflict(View view, String serviceId, ServiceSpec spec, ServiceSpec stored) {
        Set<String> added = new HashSet<>();
        for (HttpRoute route : RouteLabels.of(spec)) {
            if (!added.add(route.address())) {
                return Optional.of(Refusal.invalid("route " + route.address() + " is given twice; remove one"));
            }
        }
        RouteLabels.of(stored).forEach(route -> added.remove(route.address()));
        return added.isEmpty() ? Optional.empty()
                : view.find(Table.SERVICES, By.ALL).stream().filter(other -> !other.getId().equals(serviceId))
                        .flatMap(other -> RouteLabels.of(other.getSpec()).stream()).map(HttpRoute::address)
                        .filter(added::contains).findFirst()
                        .map(address -> Refusal.invalid("route " + address
                                + " belongs to another service; see 'osmia route ls', and choose another host or path"));
    }

    /** Refuses further routes in a cluster that has the most. */
    static Optional<Refusal> tooManyRoutes(View view, ServiceSpec spec, ServiceSpec stored) {
        int added = RouteLabels.of(spec).size() - RouteLabels.of(stored).size();
        int all = added <= 0 ? 0
                : added + view.find(Table.SERVICES, By.ALL).stream()
                        .mapToInt(each -> RouteLabels.of(each.getSpec()).size()).sum();
        int limit = ClusterLimit.ROUTES.of(ClusterRules.stored(view));
        return all <= limit ? Optional.empty()
                : Optional.of(new Refusal(Status.Code.RESOURCE_EXHAUSTED,
                        "with service " + spec.getAnnotations().getName()
                                + " there would be " + all + " routes, the limit is " + limit
                                + "; remove some, use a wildcard, or raise it with " + ClusterLimit.ROUTES.command()));
    }

    private static Optional<Refusal> portConflict(View view, String serviceId, ServiceSpec spec, ServiceSpec stored) {
        if (spec.getEndpoint().equals(stored.getEndpoint())
                || spec.getEndpoint().getPortsList().stream().noneMatch(port -> port.getPublishedPort() != 0)) {
            return Optional.empty();
        }
        Map<PortNumber, PortConfig> wanted = new HashMap<>();
        spec.getEndpoint().getPortsList().stream()
                .filter(port -> port.getPublishedPort() != 0)
                .forEach(port -> wanted.put(PortNumber.of(port), port));
        return view.find(Table.SERVICES, By.ALL).stream()
                .filter(other -> !other.getId().equals(serviceId))
                .flatMap(other -> conflict(view, wanted, other).stream())
                .findFirst();
    }

    /**
     * A port that the other service only keeps for its outdated tasks is no conflict: the allocator waits for it (rule 5.18). It is one
     * while that service waits for its own endpoint, since two updates could otherwise wait for each other.
     */
    private static Optional<Refusal> conflict(View view, Map<PortNumber, PortConfig> wanted, Service other) {
        boolean waits = !other.getEndpoint().getSpec().equals(other.getSpec().getEndpoint());
        return Stream.concat(
                other.getSpec().getEndpoint().getPortsList().stream(), other.getEndpoint().getPortsList().stream()
                        .filter(port -> waits || !KeptPortMarks.isMarked(port)))
                .filter(theirs -> {
                    PortConfig port = wanted.get(PortNumber.of(theirs));
                    return port != null && (onAll(theirs) || onAll(port));
                })
                .findFirst()
                .map(theirs -> TeamTx.hides(view, Table.SERVICES, other)
                        ? Refusal.invalid(
                                "port '" + theirs.getPublishedPort() + "' is already in use outside of your teams")
                        : Refusal.invalid("port '" + theirs.getPublishedPort() + "' is already in use by service '"
                                + other.getSpec().getAnnotations().getName() + "' (" + other.getId() + ") as "
                                + (onAll(theirs) ? "an ingress port" : "a host-published port"))
                                .because(RefusalCode.PORT_IN_USE, other.getSpec().getAnnotations().getName()));
    }

    private static boolean onAll(PortConfig port) {
        return port.getPublishMode() == PublishMode.INGRESS;
    }

    /** Names the new ports that the firewall of no machine admits (rule 5.19). */
    static Optional<String> closedPorts(View view, ServiceSpec before, ServiceSpec after) {
        if (after.getEndpoint().getPortsCount() == 0 || after.getEndpoint().equals(before.getEndpoint())) {
            return Optional.empty();
        }
        NodeFirewalls firewalls = new NodeFirewalls(view.find(Table.NODES, By.ALL));
        PortList closed = firewalls.closed(Service.newBuilder().setSpec(after).build(), Exemptions.bypassedPorts(view));
        return closed.isEmpty() ? Optional.empty()
                : Optional.of("the firewalls of all nodes block the port " + closed + "; to open it, run on each: "
                        + firewalls.rules(closed));
    }
}
