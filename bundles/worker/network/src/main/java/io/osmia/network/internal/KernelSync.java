package io.osmia.network.internal;

import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.facts.NetworkState;
import io.osmia.network.internal.facts.PortPublication;
import io.osmia.network.internal.facts.ResolverRoute;
import io.osmia.network.internal.firewall.MachineFirewall;
import io.osmia.network.internal.kernel.Conntrack;
import io.osmia.network.internal.kernel.InstalledTable;
import io.osmia.network.internal.kernel.Interfaces;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.network.internal.kernel.Machine;
import io.osmia.network.internal.kernel.NetlinkInterfaces;
import io.osmia.network.internal.overlay.Gateway;
import io.osmia.network.internal.overlay.OverlaySwitches;
import io.osmia.network.internal.overlay.Tunnel;
import io.osmia.network.internal.ports.GatewayRules;
import io.osmia.network.internal.ports.HostPortTable;
import io.osmia.network.internal.ports.Ipv6Publisher;
import io.osmia.network.internal.ports.PortPublisher;
import io.osmia.network.internal.task.EndedTaskFlows;
import io.osmia.network.internal.task.ReturnPath;
import io.osmia.network.internal.task.RoleFlows;
import io.osmia.network.internal.task.TaskNamespace;
import io.osmia.network.internal.task.TaskRulesInstaller;
import io.osmia.wire.osmia.NetworkPeer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Brings the kernel of this machine to a {@link NetworkState}. Parts that are correct already are not touched. Not thread-safe. */
final class KernelSync {

    private static final String GATEWAY = "the gateway of this node";
    private static final String RULES = "the rules of this node";
    private static final String IPV6 = "published ports on IPv6";
    private static final String FIREWALL = "the FORWARD chain of this machine";

    private final Machine machine;
    private final Interfaces interfaces = new NetlinkInterfaces();
    private final NetworkState state;
    private final Tunnel tunnel;
    private final HostPortTable hostPorts;
    private final NetworkFailures problems;
    private final Gateway gateway;
    private final OverlaySwitches overlay;
    private final PortPublisher publisher;
    private final Ipv6Publisher ipv6;
    private final InstalledTable spares;
    private final TaskRulesInstaller rules;
    private final EndedTaskFlows ended;
    private final RoleFlows roles;

    /** VXLAN ids of the networks that have a switch on this node, by network id. */
    private final Map<String, Integer> made = new HashMap<>();

    /** Networks whose switch may differ from the state. */
    private final Set<String> due = new TreeSet<>();

    /** By id of a task with preserve-source ports: the node addresses for which its return routes were written. */
    private final Map<String, List<String>> returnRoutes = new HashMap<>();

    /** Tasks that had a namespace but were unknown to the leader at the last audit. */
    private Set<String> strays = Set.of();

    /** Counts the gateways that this process has created or found; 0 while there is none. */
    private int generation;

    private boolean searchFailed;

    /** @param folder the node's folder for networks */
    KernelSync(Machine machine, NetworkState state, Tunnel tunnel, HostPortTable hostPorts, NetworkFailures problems,
            MachineFirewall firewall, Path folder) {
        Conntrack flows = new Conntrack();
        this.machine = machine;
        this.state = state;
        this.tunnel = tunnel;
        this.hostPorts = hostPorts;
        this.problems = problems;
        this.gateway = new Gateway(machine);
        this.overlay = new OverlaySwitches(machine, interfaces);
        this.publisher = new PortPublisher(machine, flows, firewall, folder);
        this.ipv6 = new Ipv6Publisher(machine, folder);
        this.spares = new InstalledTable(machine.in(Gateway.NAMESPACE));
        this.rules = new TaskRulesInstaller(machine, flows, KernelNames::exists);
        this.ended = new EndedTaskFlows(state, flows);
        this.roles = new RoleFlows(flows::reset, KernelNames::exists);
    }

    /** Thread-safe. */
    TaskNamespace namespace(String task) {
        return new TaskNamespace(machine, interfaces, task);
    }

    void changed(Set<String> networks) {
        due.addAll(networks);
        networks.forEach(ended::observe);
    }

    void removeFlowsOfEndedTasks() throws InterruptedException {
        ended.remove();
    }

    int gatewayGeneration() {
        return generation;
    }

    /**
     * Applies the state. A failure of one part does not prevent the changes of the others.
     *
     * @return whether new connections now go only to serving tasks
     */
    boolean apply() throws InterruptedException {
        if (generation == 0 && state.joined().isEmpty() && !KernelNames.exists(Gateway.NAMESPACE)) {
            return true; // a node without networks leaves its machine as it is
        }
        if (!problems.attempt(GATEWAY, this::keepGateway)) {
            return false;
        }
        guard();
        for (String id : List.copyOf(due)) {
            if (problems.attempt(subject(id), () -> keepSwitch(id))) {
                due.remove(id);
            }
        }
        List<PortPublication> publications = publications();
        boolean published = publish(publications);
        boolean balanced = problems.attempt("the rules of tasks", this::keepTasks);
        problems.attempt("connections to roles", () -> roles.reset(state.joined(), published && balanced));
        moveFlows(publications);
        problems.attempt("return routes", this::keepReturnRoutes);
        problems.attempt("spare name servers",
                () -> spares.keep(GatewayRules.spares(ResolverRoute.of(state.ownTasks()).values())));
        return published && balanced;
    }

    private void guard() throws InterruptedException {
        problems.attempt("the filter of the VXLAN port", () -> publisher.guard(state.joined()));
    }

    private boolean publish(List<PortPublication> publications) throws InterruptedException {
        boolean published = problems.attempt(RULES, () -> publisher.keep(state.joined(), publications));
        problems.attempt(FIREWALL, publisher::passFirewall);
        problems.attempt(IPV6, () -> ipv6.keep(state.joined(), publications));
        return published;
    }

    private void moveFlows(List<PortPublication> publications) throws InterruptedException {
        problems.attempt("flows of UDP", () -> publisher.moveFlows(publications));
    }

    List<PortPublication> publications() {
        return PortPublication.all(state.joined(), hostPorts.publications());
    }

    private static String subject(String network) {
        return "network " + network;
    }

    private void keepGateway() throws IOException, InterruptedException {
        if (gateway.keep() || generation == 0) {
            generation++;
            auditNetworks();
        }
    }

    /** Makes or changes the switch of a network, or removes it when this node has no address there any more. */
    private void keepSwitch(String id) throws IOException, InterruptedException {
        Optional<KnownNetwork> network = state.get(id);
        if (network.isPresent()) {
            int vni = network.get().info().orElseThrow().getVni();
            made.put(id, vni);
            try {
                if (network.get().encrypted()) {
                    encrypt(network.get().own().orElseThrow());
                }
            } catch (IOException e) {
                overlay.removePlainVxlan(vni);
                throw e;
            }
            overlay.keep(network.get());
        } else {
            Integer vni = made.remove(id);
            if (vni != null && !made.containsValue(vni)) {
                overlay.remove(vni);
            }
            state.forget(id);
        }
    }

    /** Configures the WireGuard tunnel with the peers of all encrypted networks, which share it. */
    private void encrypt(NetworkPeer own) throws IOException, InterruptedException {
        if (own.getKey().isEmpty()) {
            throw new IOException("this node cannot encrypt; 'osmia node doctor' on its machine shows why");
        }
        Map<String, NetworkPeer> peers = new TreeMap<>();
        state.joined().forEach(network -> network.encryptedPeers().forEach(peer -> peers.put(peer.getNodeId(), peer)));
        tunnel.keep(own, peers.values());
    }

    /** Whether the tunnel has not reached all its peers, or the last attempt to change that has failed. */
    boolean searchesPeers() {
        return searchFailed || tunnel.isSearching(silentKeys());
    }

    void searchPeers() throws InterruptedException {
        searchFailed = !problems.attempt("the endpoints of WireGuard", () -> tunnel.tryNextEndpoints(silentKeys()));
    }

    private Set<String> silentKeys() {
        return state.joined().stream().filter(KnownNetwork::encrypted).flatMap(network -> network.unreached().stream())
                .map(NetworkPeer::getKey).filter(key -> !key.isEmpty()).collect(Collectors.toSet());
    }

    private void keepTasks() throws IOException, InterruptedException {
        Map<String, String> failedTasks = rules.keep(state.ownTasks(), hostPorts::ports);
        if (!failedTasks.isEmpty()) {
            throw new IOException(failedTasks.toString());
        }
    }

    private void keepReturnRoutes() throws IOException, InterruptedException {
        Set<String> tasks = new TreeSet<>();
        for (KnownNetwork network : state.joined()) {
            for (String task : network.tasksWithSource()) {
                tasks.add(task);
                if (KernelNames.exists(KernelNames.task(task)) && !network.nodes().equals(returnRoutes.get(task))) {
                    ReturnPath.keep(machine, task, network.nodes());
                    returnRoutes.put(task, network.nodes());
                }
            }
        }
        returnRoutes.keySet().retainAll(tasks);
    }

    /** @throws IOException when a task cannot use the network now, with the reason */
    void requireUsable(String network) throws IOException {
        for (String subject : List.of(GATEWAY, subject(network), RULES, FIREWALL)) {
            problems.requireNone(subject);
        }
    }

    /** Gives a task that was just connected its rules and routes, without looking at the rules of the others. */
    void applyTask(String task) throws IOException, InterruptedException {
        List<KnownNetwork> networks =
                state.joined().stream().filter(network -> network.endpoint(task).isPresent()).toList();
        if (!networks.isEmpty()) {
            rules.keep(task, networks, hostPorts.ports(task));
        }
        problems.attempt("return routes", this::keepReturnRoutes);
    }

    /** Drops the cached rules and routes of a task, after it got a new namespace. */
    void forget(String task) {
        rules.forget(task);
        returnRoutes.remove(task);
    }

    /** Repairs the rules in the machine's own namespace, which firewalls and container engines may change. */
    void auditMachine() throws InterruptedException {
        publisher.auditMachine();
        ipv6.auditMachine();
        guard();
        List<PortPublication> publications = publications();
        publish(publications);
        moveFlows(publications);
    }

    /** Lets the next {@link #apply} repair the node's own namespaces. */
    void audit() throws InterruptedException {
        gateway.audit();
        rules.audit();
        auditNetworks();
    }

    private void auditNetworks() throws InterruptedException {
        overlay.audit();
        publisher.auditGateway();
        ipv6.auditSwitch();
        spares.audit();
        due.addAll(state.ids());
    }

    /**
     * Removes the namespaces of networks and tasks that ended while the node was stopped. Call it only with a complete
     * state. A task has to be unknown in two calls, since the leader may not have sent a new task yet.
     */
    void clean() throws IOException, InterruptedException {
        Set<String> switches = KernelNames.namespaces(KernelNames.NETWORK);
        state.joined().forEach(network -> switches.remove(Integer.toString(network.info().orElseThrow().getVni())));
        for (String vni : switches) {
            if (vni.matches("\\d{1,8}")) {
                overlay.remove(Integer.parseInt(vni));
            }
        }
        if (state.joined().stream().noneMatch(KnownNetwork::encrypted)) {
            tunnel.remove();
        }
        Set<String> unknown = KernelNames.namespaces(KernelNames.TASK);
        unknown.removeAll(state.ownTasks().keySet());
        for (String task : unknown) {
            if (strays.contains(task)) {
                hostPorts.close(task);
                namespace(task).remove();
            }
        }
        strays = unknown;
    }

    /** Removes everything: this node leaves the cluster. */
    void removeAll() throws IOException, InterruptedException {
        for (int vni : made.values()) {
            overlay.remove(vni);
        }
        made.clear();
        tunnel.remove();
        problems.attempt(IPV6, () -> ipv6.keep(List.of(), List.of()));
        gateway.remove();
        if (generation > 0) {
            publisher.remove();
        }
    }
}
