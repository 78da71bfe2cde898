package io.osmia.dispatcher.internal.networks;

import static io.osmia.store.RecordKind.STAGED_UPDATE;
import io.osmia.availability.RoleHolders;
import io.osmia.availability.TaskConditions;
import io.osmia.model.AddressWait;
import io.osmia.model.Ownership;
import io.osmia.model.Rejections;
import io.osmia.model.Subnet;
import io.osmia.model.TaskNetworking;
import io.osmia.model.TaskRole;
import io.osmia.settings.ConditionRules;
import io.osmia.settings.KeptPorts;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.PortAddresses.Binding;
import io.osmia.settings.PortRoles;
import io.osmia.settings.ProbeLabels;
import io.osmia.settings.RouteLabels;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StagingLabels;
import io.osmia.store.By;
import io.osmia.store.Exemptions;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.Underlay;
import io.osmia.store.View;
import io.osmia.templates.TaskData;
import io.osmia.templates.Template;
import io.osmia.templates.TemplateException;
import io.osmia.wire.HttpRoute;
import io.osmia.wire.Ipv6Visitors;
import io.osmia.wire.KeptPortMarks;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.PortNames;
import io.osmia.wire.RoleAddresses;
import io.osmia.wire.TaskCondition;
import io.osmia.wire.osmia.FirewallPolicy;
import io.osmia.wire.osmia.NetworkEndpoint;
import io.osmia.wire.osmia.NetworkFact;
import io.osmia.wire.osmia.NetworkPeer;
import io.osmia.wire.osmia.NetworkRole;
import io.osmia.wire.osmia.NetworkService;
import io.osmia.wire.osmia.OverlayNetwork;
import io.osmia.wire.osmia.PublishedPort;
import io.osmia.wire.osmia.StagedUpdate.Phase;
import io.osmia.wire.swarmkit.ContainerSpec.DNSConfig;
import io.osmia.wire.swarmkit.Endpoint.VirtualIP;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeDescription;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Derives the network facts for nodes from the state of the store. */
public final class NetworkFacts {

    private static final int HIGHEST_PORT = 65_535;

    /**
     * Begins the id and the names under which nodes see the new set of a blue-green update, as a service without a
     * virtual address (rule 3.16.3). The name of a service has no dot.
     */
    private static final String PREVIEW = "preview.";

    /** Address of a machine by node id, where the node object does not have it. */
    private final UnaryOperator<String> machines;

    public NetworkFacts(UnaryOperator<String> machines) {
        this.machines = machines;
    }

    /**
     * Identifies a fact: one object in one network.
     *
     * @param table kind of its object
     * @param id id of its object
     */
    record Key(String network, Table<?> table, String id) {

        /** The key of a service's preview, which the resource of its staged update causes. */
        static Key preview(String network, String serviceId) {
            return new Key(network, Table.RESOURCES, serviceId);
        }

        @Override
        public String toString() {
            return network + "/" + table + "/" + id;
        }
    }

    /** The networks in which a node has an address. */
    static Set<String> networks(@Nullable Node node) {
        return node == null ? Set.of() : ids(node.getAttachmentsList());
    }

    static Set<String> networks(Task task) {
        return ids(task.getNetworksList());
    }

    private static Set<String> ids(List<NetworkAttachment> attachments) {
        Set<String> ids = new TreeSet<>();
        attachments.forEach(attachment -> ids.add(attachment.getNetwork().getId()));
        return ids;
    }

    /** The networks whose tasks can use the service. */
    static Set<String> networks(Service service) {
        Set<String> ids = new TreeSet<>();
        service.getEndpoint().getVirtualIpsList().forEach(vip -> ids.add(vip.getNetworkId()));
        NetworkUse.overlays(service.getSpec()).forEach(network -> ids.add(network.getTarget()));
        return ids;
    }

    /** The keys of all facts of a network, some of them twice. */
    List<Key> all(View view, String network) {
        List<Key> keys = new ArrayList<>();
        keys.add(new Key(network, Table.NETWORKS, network));
        for (Node node : view.find(Table.NODES, By.ALL)) {
            if (networks(node).contains(network)) {
                keys.add(new Key(network, Table.NODES, node.getId()));
            }
        }
        for (Service service : view.find(Table.SERVICES, By.ALL)) {
            if (networks(service).contains(network)) {
                keys.add(new Key(network, Table.SERVICES, service.getId()));
                if (StagingLabels.isBlueGreen(service.getSpec())) {
                    keys.add(Key.preview(network, service.getId()));
                }
                for (Task task : view.find(Table.TASKS, By.service(service.getId()))) {
                    keys.add(new Key(network, Table.TASKS, task.getId()));
                }
            }
        }
        for (Task task : view.find(Table.TASKS, By.network(network))) {
            keys.add(new Key(network, Table.TASKS, task.getId()));
        }
        return keys;
    }

    /** The fact with this key; empty when its object is gone or no longer in the network. */
    Optional<NetworkFact> of(View view, Key key) {
        NetworkFact.Builder fact = NetworkFact.newBuilder().setKey(key.toString());
        if (key.table() == Table.RESOURCES) {
            return preview(view, key).map(it -> fact.setService(it).build());
        }
        return switch (view.get(key.table(), key.id())) {
            case Network network -> network(view, network).map(it -> fact.setNetwork(it).build());
            case Node node -> peer(key.network(), node)
                    .map(it -> NodeInterfaces.complete(it, label(node, NetworkLabels.INTERFACES),
                            Underlay.of(view) == Underlay.WIREGUARD))
                    .map(it -> fact.setPeer(it).build());
            case Task task -> endpoint(view, key.network(), task).map(it -> fact.setEndpoint(it).build());
            case Service service -> service(view, key.network(), service).map(it -> fact.setService(it).build());
            case null, default -> Optional.empty();
        };
    }

    private static Optional<OverlayNetwork> network(View view, Network network) {
        String vni = network.getDriverState().getOptionsOrDefault(NetworkUse.VNI, "");
        if (vni.isEmpty() || network.getIpam().getConfigsCount() == 0) {
            return Optional.empty();
        }
        return Optional.of(OverlayNetwork.newBuilder()
                .setId(network.getId())
                .setName(network.getSpec().getAnnotations().getName())
                .setVni(Integer.parseInt(vni))
                .setSubnet(network.getIpam().getConfigs(0).getSubnet())
                .setGateway(network.getIpam().getConfigs(0).getGateway())
                .setMtu(Integer.parseInt(network.getDriverState().getOptionsOrDefault(NetworkUse.MTU, "0")))
                .setInternal(network.getSpec().getInternal())
                .setIngress(NetworkUse.isIngress(network))
                .setPublishIpv6(publishesIpv6(view))
                .setEncrypted(NetworkUse.isEncrypted(network) || Underlay.of(view) == Underlay.WIREGUARD)
                .setFirewall(FirewallPolicy.newBuilder().setBypassedPorts(Exemptions.bypassedPorts(view).toString()))
                .build());
    }

    private static boolean publishesIpv6(View view) {
        return view.find(Table.CLUSTERS, By.ALL).stream().anyMatch(cluster -> Ipv6Visitors.isOn(cluster.getSpec()));
    }

    private Optional<NetworkPeer> peer(String network, Node node) {
        String known = machines.apply(node.getId());
        return address(network, node.getAttachmentsList())
                .map(address -> NetworkPeer.newBuilder()
                        .setNetworkId(network)
                        .setNodeId(node.getId())
                        .setAddress(address)
                        .setMachine(known.isEmpty() ? node.getStatus().getAddr() : known)
                        .setKey(label(node, NetworkLabels.KEY))
                        .setTunnelPort(port(label(node, NetworkLabels.TUNNEL_PORT)))
                        .setDown(isDown(node))
                        .build());
    }

    private static String label(Node node, String key) {
        return node.getDescription().getEngine().getLabelsOrDefault(key, "");
    }

    private static int port(String text) {
        return text.matches("[0-9]{1,5}") && Integer.parseInt(text) <= HIGHEST_PORT ? Integer.parseInt(text) : 0;
    }

    /** Whether two versions of a node give the same facts. */
    static boolean samePeer(Node one, Node other) {
        return one.getStatus().getAddr().equals(other.getStatus().getAddr())
                && isDown(one) == isDown(other)
                && label(one, NetworkLabels.KEY).equals(label(other, NetworkLabels.KEY))
                && label(one, NetworkLabels.TUNNEL_PORT).equals(label(other, NetworkLabels.TUNNEL_PORT))
                && label(one, NetworkLabels.INTERFACES).equals(label(other, NetworkLabels.INTERFACES))
                && one.getAttachmentsList().equals(other.getAttachmentsList());
    }

    /**
     * The endpoint of a task. It exists from the task's assignment until its end, since other nodes need the route
     * before its first packet. A task that waits for its addresses has none, so an address leads to one node.
     */
    private static Optional<NetworkEndpoint> endpoint(View view, String network, Task task) {
        if (task.getNodeId().isEmpty() || Rejections.isOver(task) || AddressWait.is(task)) {
            return Optional.empty();
        }
        Node node = view.get(Table.NODES, task.getNodeId());
        TaskCondition condition = TaskConditions.of(view, task);
        DNSConfig dns = TaskNetworking.dns(task);
        return address(network, task.getNetworksList())
                .map(address -> NetworkEndpoint.newBuilder()
                        .setNetworkId(network)
                        .setTaskId(task.getId())
                        .setServiceId(task.getServiceId())
                        .setNodeId(task.getNodeId())
                        .setAddress(address)
                        .setServing(serves(view, task))
                        .setFallback(isFallback(task) || ConditionRules.isBusy(task, condition))
                        .addAllRoles(RoleHolders.rolesOf(view, task))
                        .setLeaving(condition.yieldsName())
                        .setConfined(Exemptions.isConfined(view, task.getServiceAnnotations()))
                        .setName(task.getServiceId().isEmpty() ? task.getAnnotations().getName()
                                : data(task, Node.getDefaultInstance()).task().name())
                        .setHostname(node == null ? "" : hostname(task, node))
                        .setStack(Ownership.stack(task.getServiceAnnotations()))
                        .addAllProxyProtocolPorts(
                                Ipv6Visitors.proxyProtocolPorts(task.getSpec().getContainer().getArgsList()))
                        .addAllNameServers(dns.getNameserversList())
                        .addAllAliases(TaskNetworking.aliases(task, network))
                        .addAllSearch(dns.getSearchList())
                        .mergeFrom(view.get(Table.SERVICES, task.getServiceId()) instanceof Service service
                                ? OutdatedTraffic.of(view, service, task, network)
                                : NetworkEndpoint.getDefaultInstance()))
                .map(endpoint -> inRole(view, endpoint,
                        TaskRole.of(STAGED_UPDATE.get(view, task.getServiceId()), task)));
    }

    /**
     * Takes a task out of its service's names and ports if its role gets no traffic. In the ingress network it keeps
     * its service, so that its node has the rules for the ports before the promotion.
     */
    private static NetworkEndpoint inRole(View view, NetworkEndpoint.Builder endpoint, TaskRole role) {
        if (role.getsTraffic()) {
            return endpoint.build();
        }
        return role == TaskRole.PREVIEW && !isIngress(view, endpoint.getNetworkId())
                ? endpoint.setServiceId(PREVIEW + endpoint.getServiceId()).clearHostname().build()
                : endpoint.setServing(false).setLeaving(true).build();
    }

    static boolean isIngress(View view, String networkId) {
        return view.get(Table.NETWORKS, networkId) instanceof Network network && NetworkUse.isIngress(network);
    }

    private static Optional<NetworkService> preview(View view, Key key) {
        return Optional.ofNullable(view.get(Table.SERVICES, key.id()))
                .filter(_ -> STAGED_UPDATE.get(view, key.id()).getPhase() == Phase.PREVIEW)
                .flatMap(service -> service(view, key.network(), service))
                .filter(service -> service.getNamesCount() > 0)
                .map(service -> service.toBuilder()
                        .setServiceId(PREVIEW + key.id())
                        .clearVirtualAddress()
                        .clearRoles()
                        .clearSlots()
                        .clearNames()
                        .addAllNames(service.getNamesList().stream().map(PREVIEW::concat).toList())
                        .build());
    }

    /** Whether nodes send new connections to the task. {@link #inRole} limits that to the name of a preview for one on standby. */
    public static boolean serves(View view, Task task) {
        TaskCondition condition = TaskConditions.of(view, task);
        return condition.getsTraffic() || condition == TaskCondition.STANDBY;
    }

    /** Under Compose a server can be reached before it is healthy, and may need a client to become so. */
    private static boolean isFallback(Task task) {
        return task.getStatus().getState() == TaskState.STARTING && ProbeLabels.readiness(task.getSpec()).isEmpty()
                && task.getServiceAnnotations().containsLabels(ServiceSettings.COMPOSE.key());
    }

    static String hostname(Task task, Node node) {
        String hostname = task.getSpec().getContainer().getHostname();
        try {
            return Template.is(hostname) ? Template.parse(hostname).expand(data(task, node).fields(), Map.of())
                    : hostname;
        } catch (TemplateException e) {
            return ""; // its node rejects the task with this error
        }
    }

    private static TaskData data(Task task, Node node) {
        NodeDescription description = node.getDescription();
        return TaskData.of(task, new TaskData.Node(task.getNodeId(), description.getHostname(),
                description.getPlatform().getArchitecture(), description.getPlatform().getOs()));
    }

    static boolean isDown(@Nullable Node node) {
        return node == null || node.getStatus().getState() == NodeStatus.State.DOWN;
    }

    private static Optional<String> address(String network, List<NetworkAttachment> attachments) {
        return attachments.stream()
                .filter(attachment -> attachment.getNetwork().getId().equals(network)
                        && attachment.getAddressesCount() > 0)
                .findFirst()
                .map(attachment -> Subnet.withoutBits(attachment.getAddresses(0)));
    }

    private static Optional<NetworkService> service(View view, String network, Service service) {
        if (!networks(service).contains(network)) {
            return Optional.empty();
        }
        NetworkService.Builder told =
                NetworkService.newBuilder().setNetworkId(network).setServiceId(service.getId());
        for (VirtualIP vip : service.getEndpoint().getVirtualIpsList()) {
            if (vip.getNetworkId().equals(network)) {
                told.setVirtualAddress(Subnet.withoutBits(vip.getAddr()));
                RoleAddresses.of(vip)
                        .forEach((role, address) -> role(told, role).setVirtualAddress(Subnet.withoutBits(address)));
            }
        }
        if (isIngress(view, network)) {
            addPorts(service, told);
        } else {
            told.addAllNames(names(service, network))
                    .setListStarting(ServiceSettings.LIST_STARTING.of(service.getSpec()))
                    .setStack(Ownership.stack(service.getSpec().getAnnotations()))
                    .addAllSlots(SlotNames.of(view, service, network))
                    .setReverseHostnames(ServiceSettings.REVERSE_NAME.of(service.getSpec()).equals("hostname"))
                    .setStartingFindsItself(ServiceSettings.COMPOSE.isSet(service.getSpec()));
        }
        return Optional.of(told.build());
    }

    /** The names of a service in a network. One that its spec has left has the aliases of the previous spec (rule 5.18). */
    static Set<String> names(Service service, String network) {
        Set<String> names = new TreeSet<>(Set.of(service.getSpec().getAnnotations().getName()));
        List<NetworkAttachmentConfig> current = attachments(service.getSpec(), network);
        (current.isEmpty() ? attachments(service.getPreviousSpec(), network) : current)
                .forEach(attachment -> names.addAll(attachment.getAliasesList()));
        return names;
    }

    private static List<NetworkAttachmentConfig> attachments(ServiceSpec spec, String network) {
        return NetworkUse.named(spec).stream().filter(attachment -> attachment.getTarget().equals(network)).toList();
    }

    private static void addPorts(Service service, NetworkService.Builder told) {
        RouteLabels.of(service.getSpec()).stream().map(HttpRoute::port).distinct().forEach(told::addRoutedPorts);
        told.setProxy(ServiceSettings.ROUTE_PROXY.isSet(service.getSpec()));
        PortRoles roles = ServiceSettings.PORT_ROLES.of(service.getSpec());
        for (Binding one : PortAddresses.allocated(service)) {
            PortConfig port = one.port();
            if (port.getPublishMode() == PublishMode.INGRESS && port.getPublishedPort() != 0) {
                addPort(told, port, one.addresses().stream().map(Subnet::toString).toList(),
                        roles.byPort().getOrDefault(port.getPublishedPort(), ""));
            }
        }
        for (PortConfig port : KeptPorts.of(service)) {
            KeptPortMarks.of(port).ifPresent(mark -> addPort(told, port, mark.getAddressesList(), mark.getRole()));
        }
    }

    /** @param role empty for a port that leads to all tasks */
    private static void addPort(NetworkService.Builder told, PortConfig port, List<String> addresses, String role) {
        PublishedPort.Builder published = published(port).addAllAddresses(addresses)
                .setPreserveSource(port.getName().equals(PortNames.PRESERVE_SOURCE))
                .setKept(KeptPortMarks.isMarked(port));
        if (!role.isEmpty()) {
            role(told, role).addPorts(published);
        } else if (addresses.isEmpty()) {
            told.addPorts(published);
        } else {
            told.addBoundPorts(published);
        }
    }

    static PublishedPort.Builder published(PortConfig port) {
        return PublishedPort.newBuilder().setProtocolValue(port.getProtocolValue())
                .setPublished(port.getPublishedPort())
                .setTarget(port.getTargetPort());
    }

    private static NetworkRole.Builder role(NetworkService.Builder told, String name) {
        return told.getRolesBuilderList().stream().filter(role -> role.getName().equals(name)).findFirst()
                .orElseGet(() -> told.addRolesBuilder().setName(name));
    }

    /** The host if it is an IP address, otherwise an empty text; host names are not resolved. */
    static String ip(String host) {
        return Subnet.address(host).isPresent() || host.contains(":") ? host : "";
    }
}
