package io.osmia.allocator.internal;

import io.osmia.model.AddressWait;
import io.osmia.model.Rejections;
import io.osmia.model.Subnet;
import io.osmia.roles.PoolUsage;
import io.osmia.store.NetworkUse;
import io.osmia.wire.RoleAddresses;
import io.osmia.wire.VxlanIds;
import io.osmia.wire.swarmkit.Endpoint;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The owners of all subnets, addresses and ports. It is derived from the store alone: {@code learn} updates it from one
 * object, and frees the allocations that the object no longer has.
 */
final class AllocationIndex {

    /** Owner of the gateway address of each network. */
    static final String GATEWAY = "gateway";

    /** Range of automatically chosen published ports (rule 5.4.1). */
    private static final int FIRST_PORT = 30_000;

    private static final int LAST_PORT = 32_767;

    /** Final states that a node reports after the task has stopped. ORPHANED is only the manager's assumption. */
    private static final Set<TaskState> CLEANED_UP =
            EnumSet.of(TaskState.COMPLETE, TaskState.SHUTDOWN, TaskState.FAILED, TaskState.REJECTED);

    private final Map<String, AddressPool> pools = new HashMap<>();
    private final Map<String, Integer> vnis = new HashMap<>();
    private final NumberPool vniNumbers = new NumberPool(VxlanIds.FIRST, VxlanIds.LAST);
    private final Map<PortConfig.Protocol, NumberPool> ports = new EnumMap<>(PortConfig.Protocol.class);

    /** Networks in which an owner has an address. */
    private final Map<String, Set<String>> members = new HashMap<>();

    /** By service id, the roles that may hold addresses. */
    private final Map<String, Set<String>> roles = new HashMap<>();
    private final Map<String, Set<Port>> published = new HashMap<>();
    private final Predicate<String> isMember;
    private final NodeUse nodes = new NodeUse();
    private final KeptAddresses slots = new KeptAddresses();
    private final KeptEndpoints kept = new KeptEndpoints();
    private @Nullable String ingress;
    private boolean released;

    private record Port(PortConfig.Protocol protocol, int number) {}

    /** @param isMember whether the cluster has a node with this id */
    AllocationIndex(Predicate<String> isMember) {
        this.isMember = isMember;
    }

    static String task(String id) {
        return "task " + id;
    }

    static String service(String id) {
        return "service " + id;
    }

    private static String role(String serviceId, String role) {
        return "role " + role + " of " + service(serviceId);
    }

    static String node(String id) {
        return "node " + id;
    }

    static boolean isNode(String owner) {
        return owner.startsWith("node ");
    }

    void clear() {
        pools.clear();
        vnis.clear();
        vniNumbers.clear();
        ports.clear();
        members.clear();
        roles.clear();
        published.clear();
        nodes.clear();
        kept.clear();
        ingress = null;
        released = false;
    }

    /** Whether something was released since the last call, so that failed allocations may now succeed. */
    boolean wasReleased() {
        boolean was = released;
        released = false;
        return was;
    }

    /** The addresses that stay for nodes count as used, since no task gets them. */
    PoolUsage.Pools usage(int nodesOfCluster) {
        PoolUsage.Pools usage = new PoolUsage.Pools(new TreeMap<>(), new TreeMap<>());
        pools.forEach((network, pool) -> usage.subnets().put(network,
                pool.use(keptForNodes(pool, nodes.mostNodes(network), nodesOfCluster))));
        ports.forEach((protocol, pool) -> usage.ports().put(protocol.name(), pool.use()));
        return usage;
    }

    KeptAddresses slots() {
        return slots;
    }

    KeptEndpoints kept() {
        return kept;
    }

    NodeUse nodes() {
        return nodes;
    }

    /** Id of the ingress network, once it has a subnet. */
    Optional<String> ingress() {
        return Optional.ofNullable(ingress);
    }

    void learn(String networkId, @Nullable Network network) {
        Subnet subnet = network == null ? null : NetworkAllocation.subnet(network).orElse(null);
        AddressPool pool = pools.get(networkId);
        if (network == null || subnet == null) {
            released |= pools.remove(networkId) != null;
            Integer vni = vnis.remove(networkId);
            if (vni != null) {
                vniNumbers.release(networkId, vni);
            }
            ingress = networkId.equals(ingress) ? null : ingress;
        } else if (pool == null || !pool.subnet().equals(subnet)) {
            AddressPool fresh = new AddressPool(subnet, NetworkAllocation.range(network));
            fresh.give(GATEWAY, NetworkAllocation.gateway(network));
            pools.put(networkId, fresh);
            NetworkAllocation.vni(network).ifPresent(vni -> {
                vnis.put(networkId, vni);
                vniNumbers.take(networkId, vni);
            });
            ingress = NetworkUse.isIngress(network) ? networkId : ingress;
            released = true; // objects that waited for this network can be retried
        }
    }

    void learn(String serviceId, @Nullable Service service) {
        Endpoint endpoint = service == null ? Endpoint.getDefaultInstance() : service.getEndpoint();
        Map<String, Long> addresses = new HashMap<>();
        endpoint.getVirtualIpsList()
                .forEach(vip -> Subnet.address(vip.getAddr()).ifPresent(a -> addresses.put(vip.getNetworkId(), a)));
        hold(service(serviceId), addresses);
        holdRoles(serviceId, endpoint);
        publish(serviceId, endpoint.getPortsList());
        if (service == null) {
            kept.forget(serviceId);
        }
    }

    private void holdRoles(String serviceId, Endpoint endpoint) {
        Map<String, Map<String, Long>> byRole = new TreeMap<>();
        for (Endpoint.VirtualIP vip : endpoint.getVirtualIpsList()) {
            RoleAddresses.of(vip).forEach((role, address) -> byRole.computeIfAbsent(role, _ -> new HashMap<>())
                    .put(vip.getNetworkId(), Subnet.address(address).orElseThrow()));
        }
        Set<String> former =
                byRole.isEmpty() ? roles.remove(serviceId) : roles.put(serviceId, new TreeSet<>(byRole.keySet()));
        if (former != null) {
            former.stream().filter(role -> !byRole.containsKey(role))
                    .forEach(role -> hold(role(serviceId, role), Map.of()));
        }
        byRole.forEach((role, addresses) -> hold(role(serviceId, role), addresses));
    }

    void learn(String taskId, @Nullable Task task) {
        List<NetworkAttachment> attachments =
                task == null || isOver(task) || AddressHandover.isCancelled(task) ? List.of() : AddressWait.owned(task);
        hold(task(taskId), addresses(attachments));
        released |= nodes.learn(taskId, task);
    }

    /**
     * Whether the task's addresses are free again. For an orphaned task they are once its node is removed: that node
     * never reports the end, and no other node sends packets to it any more.
     */
    private boolean isOver(Task task) {
        return task.getStatus().getState() == TaskState.ORPHANED
                ? !isMember.test(task.getNodeId())
                : CLEANED_UP.contains(task.getStatus().getState()) && !Rejections.mayStillRun(task);
    }

    void learn(String nodeId, @Nullable Node node) {
        hold(node(nodeId), node == null ? Map.of() : addresses(node.getAttachmentsList()));
        released |= nodes.learn(nodeId, node);
    }

    private static Map<String, Long> addresses(List<NetworkAttachment> attachments) {
        Map<String, Long> addresses = new HashMap<>();
        for (NetworkAttachment attachment : attachments) {
            if (attachment.getAddressesCount() > 0) {
                Subnet.address(attachment.getAddresses(0))
                        .ifPresent(address -> addresses.put(attachment.getNetwork().getId(), address));
            }
        }
        return addresses;
    }

    private void hold(String owner, Map<String, Long> addresses) {
        Set<String> former = members.getOrDefault(owner, Set.of());
        for (String network : List.copyOf(former)) {
            if (!addresses.containsKey(network)) {
                release(owner, network);
            }
        }
        addresses.forEach((network, address) -> {
            AddressPool pool = pools.get(network);
            if (pool != null && pool.give(owner, address)) {
                members.computeIfAbsent(owner, any -> new HashSet<>()).add(network);
            }
        });
    }

    private void release(String owner, String network) {
        AddressPool pool = pools.get(network);
        released |= pool != null && pool.release(owner);
        Set<String> left = members.get(owner);
        if (left != null && left.remove(network) && left.isEmpty()) {
            members.remove(owner);
        }
    }

    /**
     * Undoes the partial allocation of a service that has to wait. This does not count as a release, so it causes no
     * retry.
     */
    void restore(Service service) {
        boolean before = released;
        learn(service.getId(), service);
        released = before;
    }

    /** The same for a task, which keeps the addresses that it has in the store. */
    void restore(Task task) {
        boolean before = released;
        learn(task.getId(), task);
        released = before;
    }

    /**
     * Assigns the owner an address in an allocated network, and returns it with its prefix length.
     *
     * @param wanted the requested address; empty for any
     * @return empty when no such address is free
     */
    Optional<String> address(String owner, String networkId, String wanted) {
        AddressPool pool = Objects.requireNonNull(pools.get(networkId), networkId);
        long address = wanted.isEmpty()
                ? pool.giveAny(owner, slots::isReserved).orElse(-1)
                : Subnet.address(wanted).stream().filter(asked -> pool.give(owner, asked)).findFirst().orElse(-1);
        if (address < 0) {
            return Optional.empty();
        }
        members.computeIfAbsent(owner, any -> new HashSet<>()).add(networkId);
        return Optional.of(pool.subnet().with(address));
    }

    /**
     * Whether the task can take any address of an allocated network. A task is useless unless its node gets one too, so one stays for each node
     * that waits for it, and for each that a task without a node may still get (rule 5.5).
     */
    boolean leavesEnoughForNodes(Task task, String networkId, int nodesOfCluster) {
        AddressPool pool = Objects.requireNonNull(pools.get(networkId), networkId);
        boolean bringsNode = !nodes.networks(task.getNodeId()).contains(networkId);
        int mostNodes = nodes.mostNodes(networkId) + (bringsNode ? 1 : 0);
        return pool.has(task(task.getId())) || pool.free() > keptForNodes(pool, mostNodes, nodesOfCluster);
    }

    private static int keptForNodes(AddressPool pool, int mostNodes, int nodesOfCluster) {
        return Math.min(nodesOfCluster, mostNodes) - pool.nodes();
    }

    /** As {@link #address}, for a role of a service. */
    Optional<String> roleAddress(String serviceId, String role, String networkId) {
        roles.computeIfAbsent(serviceId, _ -> new TreeSet<>()).add(role);
        return address(role(serviceId, role), networkId, "");
    }

    boolean allocated(String networkId) {
        return pools.containsKey(networkId);
    }

    /** Ranges that a new network cannot have. */
    Subnets subnets() {
        Subnets taken = new Subnets();
        pools.values().forEach(pool -> taken.take(pool.subnet()));
        nodes.machines().forEach(taken::take);
        return taken;
    }

    /**
     * Ranges that an automatically chosen subnet avoids. They include the routes of the nodes, since tasks could not
     * reach these addresses of the LAN.
     */
    Subnets subnetsAndRoutes() {
        Subnets taken = subnets();
        nodes.routes().forEach(taken::take);
        return taken;
    }

    int nextVni(String networkId) {
        int vni = vniNumbers.next(networkId).orElseThrow();
        vnis.put(networkId, vni);
        return vni;
    }

    /** Sets the ingress ports of a service, and releases its other ones. */
    void publish(String serviceId, List<PortConfig> now) {
        Set<Port> next = new HashSet<>();
        for (PortConfig port : now) {
            if (port.getPublishMode() == PublishMode.INGRESS && port.getPublishedPort() != 0) {
                next.add(new Port(port.getProtocol(), port.getPublishedPort()));
            }
        }
        Set<Port> former = next.isEmpty() ? published.remove(serviceId) : published.put(serviceId, next);
        if (former != null) {
            for (Port port : former) {
                released |= !next.contains(port) && numbers(port.protocol()).release(serviceId, port.number());
            }
        }
        next.forEach(port -> numbers(port.protocol()).take(serviceId, port.number()));
    }

    private NumberPool numbers(PortConfig.Protocol protocol) {
        return ports.computeIfAbsent(protocol, any -> new NumberPool(FIRST_PORT, LAST_PORT));
    }

    /** The service that has published this port on every node. */
    Optional<String> publisher(PortConfig port) {
        return numbers(port.getProtocol()).owner(port.getPublishedPort());
    }

    /** Assigns a free port to the service; 0 when there is none left. */
    int freePort(String serviceId, PortConfig.Protocol protocol) {
        int number = numbers(protocol).next(serviceId).orElse(0);
        if (number != 0) {
            published.computeIfAbsent(serviceId, any -> new HashSet<>()).add(new Port(protocol, number));
        }
        return number;
    }
}
