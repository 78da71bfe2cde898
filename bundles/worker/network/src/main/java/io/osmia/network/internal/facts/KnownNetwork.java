package io.osmia.network.internal.facts;

import io.osmia.model.Subnet;
import io.osmia.wire.osmia.NetworkEndpoint;
import io.osmia.wire.osmia.NetworkFact;
import io.osmia.wire.osmia.NetworkPeer;
import io.osmia.wire.osmia.NetworkService;
import io.osmia.wire.osmia.OverlayNetwork;
import io.osmia.wire.osmia.OwnTraffic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One network as the leader has described it. Not thread-safe. */
public final class KnownNetwork {

    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{43}=");

    private final String self;
    private final Supplier<SilentNodes> silent;
    private @Nullable OverlayNetwork info;
    private final Map<String, NetworkPeer> peers = new TreeMap<>();
    private final Map<String, NetworkEndpoint> endpoints = new TreeMap<>();
    private final Map<String, NetworkService> services = new TreeMap<>();

    /**
     * @param self id of this node
     * @param silent the nodes that do not answer at present
     */
    KnownNetwork(String self, Supplier<SilentNodes> silent) {
        this.self = self;
        this.silent = silent;
    }

    void learn(NetworkFact fact) {
        switch (fact.getFactCase()) {
            case NETWORK -> info = fact.getNetwork();
            case PEER -> peers.put(fact.getPeer().getNodeId(), fact.getPeer());
            case ENDPOINT -> endpoints.put(fact.getEndpoint().getTaskId(), fact.getEndpoint());
            case SERVICE -> services.put(fact.getService().getServiceId(), fact.getService());
            case FACT_NOT_SET -> {
                // A kind of fact that only a newer leader knows; ignored.
            }
        }
    }

    void forget(NetworkFact fact) {
        switch (fact.getFactCase()) {
            case NETWORK -> info = null;
            case PEER -> peers.remove(fact.getPeer().getNodeId());
            case ENDPOINT -> endpoints.remove(fact.getEndpoint().getTaskId());
            case SERVICE -> services.remove(fact.getService().getServiceId());
            case FACT_NOT_SET -> {
            }
        }
    }

    static String idOf(NetworkFact fact) {
        return switch (fact.getFactCase()) {
            case NETWORK -> fact.getNetwork().getId();
            case PEER -> fact.getPeer().getNetworkId();
            case ENDPOINT -> fact.getEndpoint().getNetworkId();
            case SERVICE -> fact.getService().getNetworkId();
            case FACT_NOT_SET -> "";
        };
    }

    /** The tasks and services of each stack, as if they had the network to themselves. */
    public Map<String, KnownNetwork> byStack() {
        Map<String, KnownNetwork> parts = new TreeMap<>();
        Function<String, KnownNetwork> part =
                stack -> parts.computeIfAbsent(stack, _ -> new KnownNetwork(self, silent));
        endpoints().forEach(task -> part.apply(task.getStack()).endpoints.put(task.getTaskId(), task));
        services.forEach((id, service) -> part.apply(service.getStack()).services.put(id, service));
        parts.values().forEach(each -> each.info = info);
        return parts;
    }

    public Optional<OverlayNetwork> info() {
        return Optional.ofNullable(info);
    }

    /** This node's entry in the network; empty while it has no address there. */
    public Optional<NetworkPeer> own() {
        return Optional.ofNullable(peers.get(self));
    }

    public boolean ingress() {
        return info().filter(OverlayNetwork::getIngress).isPresent();
    }

    public boolean internal() {
        return info().filter(OverlayNetwork::getInternal).isPresent();
    }

    boolean hasNode(String nodeId) {
        return peers.containsKey(nodeId);
    }

    public boolean encrypted() {
        return info().filter(OverlayNetwork::getEncrypted).isPresent();
    }

    /** Nodes that packets of an encrypted network can be sent to. */
    public List<NetworkPeer> encryptedPeers() {
        return encrypted() ? others().stream().filter(peer -> !destination(peer).isEmpty()).toList() : List.of();
    }

    /**
     * The VXLAN destination of a node: its machine, or its tunnel address if the network is encrypted. Empty if the
     * node's data are invalid, so that one such node does not break the tables for all.
     */
    private String destination(NetworkPeer peer) {
        if (!encrypted()) {
            return Subnet.parse(peer.getMachine() + "/32").isPresent() ? peer.getMachine() : "";
        }
        return KEY.matcher(peer.getKey()).matches() && TunnelAddress.outer(peer.getMachine()).isPresent()
                ? TunnelAddress.of(peer.getNodeId())
                : "";
    }

    /** The smallest MTU of the nodes' links; empty if the leader tells none (rule 5.12). */
    public OptionalInt linkMtu() {
        return peers.values().stream().filter(peer -> !destination(peer).isEmpty())
                .filter(peer -> encrypted() || !peer.getBehindNat()).mapToInt(NetworkPeer::getMtu)
                .filter(mtu -> mtu > 0).min();
    }

    /** The VXLAN source address of this node. */
    public String local() {
        return own().map(own -> encrypted() ? destination(own) : plainSource(own)).orElse("");
    }

    /** Without IPv4, a plain network still connects the tasks of this machine (rule 5.5.1). */
    public static String plainSource(NetworkPeer own) {
        return own.getMachine().contains(":") ? "127.0.0.1" : own.getMachine();
    }

    /** The VXLAN destination of each address on another node, both of tasks and of the nodes themselves. */
    public Map<String, String> remotes() {
        Map<String, String> remotes = new TreeMap<>();
        others().forEach(peer -> remotes.put(peer.getAddress(), destination(peer)));
        for (NetworkEndpoint endpoint : endpoints.values()) {
            NetworkPeer peer = peers.get(endpoint.getNodeId());
            if (peer != null && !endpoint.getNodeId().equals(self)) {
                remotes.put(endpoint.getAddress(), destination(peer));
            }
        }
        remotes.values().removeIf(String::isEmpty);
        return remotes;
    }

    /** The leader lets some tasks on DOWN nodes serve. That holds only while their machine answers (rule 3.13.6). */
    public Collection<NetworkEndpoint> endpoints() {
        return endpoints.values().stream().map(task -> isOnDownNode(task) ? onDownNode(task) : task).toList();
    }

    /** Nothing probes such a task, so it keeps a role only until a task on a working node has it (rule 5.15). */
    private NetworkEndpoint onDownNode(NetworkEndpoint task) {
        NetworkEndpoint.Builder changed = task.toBuilder().clearRoles();
        if (isSilent(task.getNodeId())) {
            return changed.setServing(false).setLeaving(true).build();
        }
        return changed.addAllRoles(task.getRolesList().stream().filter(role -> endpoints.values().stream()
                .noneMatch(other -> other.getServiceId().equals(task.getServiceId())
                        && other.getRolesList().contains(role) && !isOnDownNode(other)))
                .toList()).build();
    }

    private boolean isOnDownNode(NetworkEndpoint task) {
        return peers.get(task.getNodeId()) instanceof NetworkPeer peer && peer.getDown();
    }

    public boolean isSilent(String nodeId) {
        return (encrypted() ? silent.get().encrypted() : silent.get().plain()).contains(nodeId);
    }

    /** The nodes that do not answer although they are not DOWN. */
    public List<NetworkPeer> unreached() {
        return peers.values().stream().filter(peer -> isSilent(peer.getNodeId()) && !peer.getDown()).toList();
    }

    public Optional<NetworkEndpoint> endpoint(String taskId) {
        return Optional.ofNullable(endpoints.get(taskId));
    }

    /** The ports in mode ingress that lead to a task. */
    public List<PortPublication.Port> ports(String taskId) {
        return PortPublication.ports(serviceOf(taskId));
    }

    /** The default instance if the task has no known service. */
    public NetworkService serviceOf(String taskId) {
        return endpoint(taskId).map(endpoint -> services.get(endpoint.getServiceId()))
                .orElse(NetworkService.getDefaultInstance());
    }

    /** The addresses of this node's tasks that belong to teams. */
    public List<String> confinedAddresses() {
        return endpoints.values().stream().filter(task -> task.getConfined() && task.getNodeId().equals(self))
                .map(NetworkEndpoint::getAddress).distinct().toList();
    }

    /** The tasks of this node that have a preserve-source port. */
    public List<String> tasksWithSource() {
        Map<String, Boolean> byService = new HashMap<>();
        return ownTasks().stream()
                .filter(task -> byService.computeIfAbsent(serviceOf(task).getServiceId(),
                        _ -> ports(task).stream().anyMatch(PortPublication.Port::preserveSource)))
                .toList();
    }

    /** Addresses of all nodes in the network, in order. */
    public List<String> nodes() {
        return peers.values().stream().map(NetworkPeer::getAddress).sorted().toList();
    }

    /** The IPv4 addresses of the machines of all nodes in the network. */
    public List<String> machines() {
        return peers.values().stream().map(NetworkPeer::getMachine)
                .filter(machine -> Subnet.parse(machine + "/32").isPresent()).toList();
    }

    /** The tasks of this node. */
    public List<String> ownTasks() {
        return endpoints.values().stream()
                .filter(endpoint -> endpoint.getNodeId().equals(self))
                .map(NetworkEndpoint::getTaskId)
                .toList();
    }

    /** The other nodes. */
    List<NetworkPeer> others() {
        return peers.values().stream().filter(peer -> !peer.getNodeId().equals(self)).toList();
    }

    public Iterable<NetworkService> services() {
        return services.values();
    }

    /** The other nodes that may get traffic, in the order of their ids, beginning after this node. */
    public List<NetworkPeer> ring() {
        Set<String> serving = endpoints.values().stream().filter(NetworkEndpoint::getServing)
                .map(NetworkEndpoint::getNodeId).collect(Collectors.toSet());
        return others().stream().filter(peer -> !peer.getDown() || serving.contains(peer.getNodeId()))
                .sorted(Comparator.comparing(peer -> peer.getNodeId().compareTo(self) < 0)).toList();
    }

    /** The key of a role among the {@link #backends}. */
    public static String roleKey(String serviceId, String role) {
        return serviceId + "/" + role;
    }

    /** Addresses of the tasks that take connections, by service id and by {@link #roleKey}, in order. Those on silent nodes count only without others. */
    public Map<String, List<String>> backends() {
        return backends(endpoints());
    }

    /** As {@link #backends()}, among these tasks. */
    Map<String, List<String>> backends(Collection<NetworkEndpoint> tasks) {
        Map<String, List<String>> backends = new TreeMap<>();
        Map<String, List<String>> onSilentNodes = new TreeMap<>();
        Map<String, List<String>> fallbacks = new TreeMap<>();
        for (NetworkEndpoint endpoint : tasks) {
            if (endpoint.getServing()) {
                addBackend(isSilent(endpoint.getNodeId()) ? onSilentNodes : backends, endpoint);
            } else if (endpoint.getFallback() && !endpoint.getLeaving()) {
                addBackend(fallbacks, endpoint);
            }
        }
        onSilentNodes.forEach(backends::putIfAbsent);
        fallbacks.forEach(backends::putIfAbsent);
        return backends;
    }

    private static void addBackend(Map<String, List<String>> backends, NetworkEndpoint task) {
        backends.computeIfAbsent(task.getServiceId(), _ -> new ArrayList<>()).add(task.getAddress());
        for (String role : task.getRolesList()) {
            backends.computeIfAbsent(roleKey(task.getServiceId(), role), _ -> new ArrayList<>()).add(task.getAddress());
        }
    }

    /**
     * The routed ports of services with outdated tasks (rule 5.18): by virtual address and its port, the target port of each task's
     * address. Empty outside of the ingress network.
     */
    public Map<String, Map<Integer, Map<String, Integer>>> routedByPort() {
        Map<String, Map<Integer, Map<String, Integer>>> all = new TreeMap<>();
        if (ingress()) {
            PortBackends.of(this).forEach(
                    (id, backends) -> all.put(Objects.requireNonNull(services.get(id)).getVirtualAddress(),
                            backends.routed()));
            all.values().removeIf(Map::isEmpty);
        }
        return all;
    }

    /** The ports of a task that nodes and proxies may connect to in the ingress network, as keys of a set. */
    public Set<String> openPorts(String taskId) {
        OwnTraffic own = endpoint(taskId).orElse(NetworkEndpoint.getDefaultInstance()).getOwnTraffic();
        Set<String> open = new LinkedHashSet<>();
        // An outdated task admits its service's ports too, because nodes of 1.3.0 know no others.
        Stream.concat(ports(taskId).stream(), PortPublication.valid(own.getPortsList().stream()).stream())
                .forEach(port -> open.add(PortPublication.Port.key(port.protocol(), port.target())));
        Stream.concat(serviceOf(taskId).getRoutedPortsList().stream(), own.getRoutedPortsMap().values().stream())
                .forEach(port -> open.add(PortPublication.Port.key("tcp", port)));
        return open;
    }

    /**
     * The backends of each virtual address that a task can use.
     *
     * @param proxy whether the task is a proxy for routes; others have no such addresses in the ingress network
     */
    public Map<String, List<String>> virtualAddresses(boolean proxy) {
        Map<String, List<String>> all = new TreeMap<>();
        if (proxy || !ingress()) {
            Map<String, List<String>> backends = backends();
            Set<String> routedByPort = routedByPort().keySet();
            services.values().stream()
                    .filter(service -> !service.getVirtualAddress().isEmpty()
                            && (!ingress() || service.getRoutedPortsCount() > 0
                                    || routedByPort.contains(service.getVirtualAddress())))
                    .forEach(service -> all.put(service.getVirtualAddress(),
                            backends.getOrDefault(service.getServiceId(), List.of())));
            services.forEach((id, service) -> service.getRolesList().stream()
                    .filter(role -> !role.getVirtualAddress().isEmpty())
                    .forEach(role -> all.put(role.getVirtualAddress(),
                            backends.getOrDefault(roleKey(id, role.getName()), List.of()))));
        }
        return all;
    }
}
