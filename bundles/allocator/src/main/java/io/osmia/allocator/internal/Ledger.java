package io.osmia.allocator.internal;

import io.osmia.store.NetworkUse;
import io.osmia.wire.Rejections;
import io.osmia.wire.Subnet;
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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Who has which subnet, address and port. It follows from the objects of the store alone: {@code learn} brings it up to date with
 * one of them, and what the object does not have any more is free.
 */
final class Ledger {

    /** Owner of the address that a network's tasks send to when they leave it. */
    static final String GATEWAY = "gateway";

    /** Ports that are given out when none is asked for (rule 5.4.1). */
    private static final int FIRST_PORT = 30_000;

    private static final int LAST_PORT = 32_767;

    /** Numbers of VXLANs (rule 5.6.8). */
    private static final int FIRST_VNI = 4_096;

    private static final int LAST_VNI = (1 << 24) - 1;

    /** States that the node of a task reports when nothing of it is left running; others may be this manager's guess. */
    private static final Set<TaskState> CLEANED_UP =
            EnumSet.of(TaskState.COMPLETE, TaskState.SHUTDOWN, TaskState.FAILED, TaskState.REJECTED);

    private final Map<String, AddressPool> pools = new HashMap<>();
    private final Map<String, Integer> vnis = new HashMap<>();
    private final Numbers vniNumbers = new Numbers(FIRST_VNI, LAST_VNI);
    private final Map<PortConfig.Protocol, Numbers> ports = new EnumMap<>(PortConfig.Protocol.class);

    /** Networks in which an owner has an address. */
    private final Map<String, Set<String>> members = new HashMap<>();

    private final Map<String, Set<Port>> published = new HashMap<>();
    private final Predicate<String> isMember;
    private final NodeUse nodes = new NodeUse();
    private @Nullable String ingress;
    private boolean givenBack;

    private record Port(PortConfig.Protocol protocol, int number) {}

    /** @param isMember whether the cluster has a node with this id */
    Ledger(Predicate<String> isMember) {
        this.isMember = isMember;
    }

    static String task(String id) {
        return "task " + id;
    }

    static String service(String id) {
        return "service " + id;
    }

    static String node(String id) {
        return "node " + id;
    }

    void clear() {
        pools.clear();
        vnis.clear();
        vniNumbers.clear();
        ports.clear();
        members.clear();
        published.clear();
        nodes.clear();
        ingress = null;
        givenBack = false;
    }

    /** Whether something became free since the last question. */
    boolean wasGivenBack() {
        boolean was = givenBack;
        givenBack = false;
        return was;
    }

    NodeUse nodes() {
        return nodes;
    }

    /** The network of the routing mesh, once it is allocated. */
    Optional<String> ingress() {
        return Optional.ofNullable(ingress);
    }

    void learn(String networkId, @Nullable Network network) {
        Subnet subnet = network == null ? null : NetworkPlan.subnet(network).orElse(null);
        AddressPool pool = pools.get(networkId);
        if (network == null || subnet == null) {
            givenBack |= pools.remove(networkId) != null;
            Integer vni = vnis.remove(networkId);
            if (vni != null) {
                vniNumbers.release(networkId, vni);
            }
            ingress = networkId.equals(ingress) ? null : ingress;
        } else if (pool == null || !pool.subnet().equals(subnet)) {
            AddressPool fresh = new AddressPool(subnet, NetworkPlan.range(network));
            fresh.give(GATEWAY, NetworkPlan.gateway(network));
            pools.put(networkId, fresh);
            NetworkPlan.vni(network).ifPresent(vni -> {
                vnis.put(networkId, vni);
                vniNumbers.take(networkId, vni);
            });
            ingress = NetworkUse.isIngress(network) ? networkId : ingress;
            givenBack = true; // what waited for it can go on
        }
    }

    void learn(String serviceId, @Nullable Service service) {
        Endpoint endpoint = service == null ? Endpoint.getDefaultInstance() : service.getEndpoint();
        Map<String, Long> addresses = new HashMap<>();
        endpoint.getVirtualIpsList()
                .forEach(vip -> Subnet.address(vip.getAddr()).ifPresent(a -> addresses.put(vip.getNetworkId(), a)));
        hold(service(serviceId), addresses);
        publish(serviceId, endpoint.getPortsList());
    }

    void learn(String taskId, @Nullable Task task) {
        List<NetworkAttachment> attachments = task == null || isOver(task) ? List.of() : task.getNetworksList();
        hold(task(taskId), addresses(attachments));
        nodes.learn(taskId, task);
    }

    /** A removed node never reports the end of its tasks, and no other node sends packets to it any more. */
    private boolean isOver(Task task) {
        return task.getStatus().getState() == TaskState.ORPHANED
                ? !isMember.test(task.getNodeId())
                : CLEANED_UP.contains(task.getStatus().getState()) && !Rejections.mayStillRun(task);
    }

    void learn(String nodeId, @Nullable Node node) {
        hold(node(nodeId), node == null ? Map.of() : addresses(node.getAttachmentsList()));
        givenBack |= nodes.learn(nodeId, node);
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
        givenBack |= pool != null && pool.release(owner);
        Set<String> left = members.get(owner);
        if (left != null && left.remove(network) && left.isEmpty()) {
            members.remove(owner);
        }
    }

    /** Takes back what a service got beyond its endpoint, since it cannot have all it needs. Nobody has waited for that. */
    void restore(Service service) {
        boolean before = givenBack;
        learn(service.getId(), service);
        givenBack = before;
    }

    /** Takes back what an owner got that cannot have all it needs. Nobody has waited for that. */
    void release(String owner) {
        boolean before = givenBack;
        List.copyOf(members.getOrDefault(owner, Set.of())).forEach(network -> release(owner, network));
        givenBack = before;
    }

    /**
     * The address of the owner in an allocated network, with the bits of its subnet.
     *
     * @param wanted the address that it asks for; empty for any
     * @return empty when there is none for it
     */
    Optional<String> address(String owner, String networkId, String wanted) {
        AddressPool pool = Objects.requireNonNull(pools.get(networkId), networkId);
        long address = wanted.isEmpty()
                ? pool.give(owner).orElse(-1)
                : Subnet.address(wanted).stream().filter(asked -> pool.give(owner, asked)).findFirst().orElse(-1);
        if (address < 0) {
            return Optional.empty();
        }
        members.computeIfAbsent(owner, any -> new HashSet<>()).add(networkId);
        return Optional.of(pool.subnet().with(address));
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

    /** Ranges that a network does not get unless it asks for them: its tasks could not reach these addresses of the LAN. */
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

    /** The service has these ports and no others. */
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
                givenBack |= !next.contains(port) && numbers(port.protocol()).release(serviceId, port.number());
            }
        }
        next.forEach(port -> numbers(port.protocol()).take(serviceId, port.number()));
    }

    private Numbers numbers(PortConfig.Protocol protocol) {
        return ports.computeIfAbsent(protocol, any -> new Numbers(FIRST_PORT, LAST_PORT));
    }

    /** The service that has published this port on every node. */
    Optional<String> publisher(PortConfig port) {
        return numbers(port.getProtocol()).owner(port.getPublishedPort());
    }

    /** A free port for the service; 0 when there is none left. */
    int freePort(String serviceId, PortConfig.Protocol protocol) {
        int number = numbers(protocol).next(serviceId).orElse(0);
        if (number != 0) {
            published.computeIfAbsent(serviceId, any -> new HashSet<>()).add(new Port(protocol, number));
        }
        return number;
    }
}
