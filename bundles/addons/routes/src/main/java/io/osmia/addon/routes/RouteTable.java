package io.osmia.addon.routes;

import io.osmia.client.OsmiaClient;
import io.osmia.client.TaskWithCondition;
import io.osmia.wire.HttpRoute;
import io.osmia.wire.Ipv6Visitors;
import io.osmia.wire.swarmkit.Endpoint;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the cluster asks of this plugin at one moment.
 *
 * @param backends for each route of {@code osmia.route} and its preview
 * @param secrets the secrets with the driver {@code acme}
 * @param proxyPorts the published ports of a proxy by their targets
 * @param ipv6 whether published ports are open on IPv6
 */
record RouteTable(List<ServiceRoute> routes, Map<HttpRoute, Backend> backends, Map<Secret, SecretOptions> secrets,
        Map<Integer, Integer> proxyPorts, ProxyFlags proxy, boolean stackOutdated, boolean ipv6) {

    /**
     * @param addresses in the ingress network
     * @param routers their requests are not for the route
     */
    record Backend(List<String> addresses, List<LabelRouter> routers) {}

    static RouteTable read(OsmiaClient client) {
        List<Service> services = client.services().list();
        List<ServiceRoute> routes = routes(client, services);
        String ingress = client.networks().list().stream().filter(network -> network.getSpec().getIngress())
                .map(Network::getId).findFirst().orElse("");
        List<LabelRouter> routers = LabelRouter.of(services);
        Map<HttpRoute, Backend> backends = new LinkedHashMap<>();
        routes.stream().filter(route -> route.source() != ServiceRoute.Source.TRAEFIK)
                .forEach(route -> backends.put(route.route(), new Backend(
                        addresses(client, route, ingress).map(address -> address.split("/", 2)[0]).sorted().toList(),
                        preceding(route, routers))));
        Map<Secret, SecretOptions> secrets = new HashMap<>();
        for (Secret secret : client.secrets().list()) {
            Map<String, String> options = secret.getSpec().getDriver().getOptionsMap();
            if (isOwn(secret) && AcmeProvider.refusal(options).isEmpty()) {
                secrets.put(secret, SecretOptions.of(options));
            }
        }
        Map<Integer, Integer> ports = new HashMap<>();
        services.stream().filter(RouteTable::isProxy).flatMap(service -> service.getEndpoint().getPortsList().stream())
                .forEach(port -> ports.put(port.getTargetPort(), port.getPublishedPort()));
        return new RouteTable(routes, backends, secrets, ports, ProxyFlags.of(services),
                ProxyStack.isOutdated(services), publishesIpv6(client));
    }

    static boolean publishesIpv6(OsmiaClient client) {
        return client.clusters().list().stream().anyMatch(cluster -> Ipv6Visitors.isOn(cluster.getSpec()));
    }

    /** A removed route stays guarded by the routers that the previous spec had. */
    private static List<LabelRouter> preceding(ServiceRoute route, List<LabelRouter> routers) {
        Stream<LabelRouter> former = route.source() == ServiceRoute.Source.PREVIOUS
                ? LabelRouter.of(List.of(route.service())).stream().filter(LabelRouter::guards)
                : Stream.empty();
        return Stream.concat(routers.stream(), former).filter(router -> router.precedes(route)).toList();
    }

    static List<ServiceRoute> routes(OsmiaClient client, List<Service> services) {
        return routes(services, service -> hasOutdatedTasks(client, service));
    }

    /** A service keeps a removed route while it has outdated tasks, unless another service has taken the route (rule 5.18). */
    static List<ServiceRoute> routes(List<Service> services, Predicate<Service> hasOutdatedTasks) {
        List<ServiceRoute> routes = new ArrayList<>();
        services.forEach(service -> routes.addAll(ServiceRoute.of(service)));
        Set<String> taken = new HashSet<>();
        routes.forEach(each -> taken.add(each.route().address()));
        for (Service service : services) {
            List<ServiceRoute> removed = ServiceRoute.removed(service).stream()
                    .filter(each -> !taken.contains(each.route().address())).toList();
            if (!removed.isEmpty() && hasOutdatedTasks.test(service)) {
                routes.addAll(removed);
                removed.forEach(each -> taken.add(each.route().address()));
            }
        }
        return routes.stream().sorted(Comparator.comparing(route -> route.route().address())).toList();
    }

    /** Lists the current tasks last, so that one that is created in between does not count as outdated. */
    private static boolean hasOutdatedTasks(OsmiaClient client, Service service) {
        ListTasksRequest.Filters.Builder wanted = ListTasksRequest.Filters.newBuilder().addServiceIds(service.getId())
                .addDesiredStates(TaskState.READY).addDesiredStates(TaskState.RUNNING);
        Set<String> outdated = new HashSet<>();
        client.tasksWithConditions(wanted.build()).forEach(listed -> outdated.add(listed.task().getId()));
        client.tasksWithConditions(wanted.clearDesiredStates().setUpToDate(true).build())
                .forEach(listed -> outdated.remove(listed.task().getId()));
        return !outdated.isEmpty();
    }

    static boolean isOwn(Secret secret) {
        return secret.getSpec().getDriver().getName().equals(AcmeProvider.NAME);
    }

    static boolean isProxy(Service service) {
        return service.getSpec().getAnnotations().containsLabels(HttpRoute.PROXY_LABEL);
    }

    /** The nodes keep the tasks behind a virtual address up to date, and confirm that before a task stops. */
    private static Stream<String> addresses(OsmiaClient client, ServiceRoute route, String ingress) {
        if (!leadsToTasks(route)) {
            return route.service().getEndpoint().getVirtualIpsList().stream()
                    .filter(address -> address.getNetworkId().equals(ingress)).map(Endpoint.VirtualIP::getAddr);
        }
        return previewTasks(client, route).stream()
                .flatMap(task -> task.getNetworksList().stream())
                .filter(attachment -> attachment.getNetwork().getId().equals(ingress))
                .flatMap(attachment -> attachment.getAddressesList().stream());
    }

    /** The new tasks of an update that can answer. Those of a blue-green update get no other traffic yet. */
    static List<Task> previewTasks(OsmiaClient client, ServiceRoute route) {
        ListTasksRequest.Filters newest = ListTasksRequest.Filters.newBuilder()
                .addServiceIds(route.service().getId()).setUpToDate(true).build();
        return client.tasksWithConditions(newest).stream()
                .filter(listed -> listed.condition().isUp() || listed.condition().getsTraffic())
                .map(TaskWithCondition::task).toList();
    }

    static boolean leadsToTasks(ServiceRoute route) {
        return route.source() == ServiceRoute.Source.PREVIEW
                && route.service().getUpdateStatus().getState() == UpdateState.UPDATING;
    }

    /** Whether the table can change without a change of a service. */
    boolean dependsOnTasks() {
        return routes.stream().anyMatch(route -> leadsToTasks(route) || route.source() == ServiceRoute.Source.PREVIOUS);
    }

    /** Whether a proxy can get the certificates of routes. Otherwise Traefik's labels belong to a proxy that orders its own. */
    boolean isServed() {
        return secrets.values().stream().anyMatch(options -> options.content() == SecretOptions.Content.TRAEFIK);
    }
}
