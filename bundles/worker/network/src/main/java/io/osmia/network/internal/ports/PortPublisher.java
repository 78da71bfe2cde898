package io.osmia.network.internal.ports;

import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.facts.PortPublication;
import io.osmia.network.internal.firewall.MachineFirewall;
import io.osmia.network.internal.firewall.PortFilter;
import io.osmia.network.internal.kernel.Flows;
import io.osmia.network.internal.kernel.InstalledTable;
import io.osmia.network.internal.kernel.ListeningPort;
import io.osmia.network.internal.kernel.Machine;
import io.osmia.network.internal.kernel.MachineFacts;
import io.osmia.network.internal.kernel.Namespaces;
import io.osmia.network.internal.overlay.Gateway;
import io.osmia.roles.loops.Defects;
import io.osmia.roles.loops.RunningTime;
import io.osmia.wire.osmia.FirewallPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the rules for published ports and for the outgoing traffic of tasks, in the gateway and on the machine. Not
 * thread-safe.
 */
public final class PortPublisher {

    private static final Logger LOG = LoggerFactory.getLogger(PortPublisher.class);

    /** The time between two calls of {@link #auditMachine}. */
    public static final Duration AUDIT = Duration.ofSeconds(10);

    private final Machine machine;
    private final Flows flows;
    private final InstalledTable inGateway;
    private final InstalledTable onMachine;
    private final InstalledTable vxlanGuard;
    private final YieldedPorts yielded;
    private final IpForwarding forwarding;
    private final ForwardChains chains;
    private final PortFilter filter;

    /** The UDP publications for which the gateway's stale flows were last removed; null before the first time. */
    private @Nullable List<PortPublication> tracked;

    /** The ports that the machine's rules were written for; null when these rules have to be checked again. */
    private @Nullable List<PortPublication.Port> opened;

    private List<FirewallPolicy> filteredBy = List.of();
    private List<ListeningPort> conflicts = List.of();
    private boolean machineFlowsDue;
    private boolean chainsDue = true;
    private boolean upgraded;

    /** @param folder the node's folder for networks */
    public PortPublisher(Machine machine, Flows flows, MachineFirewall firewall, Path folder) {
        this.machine = machine;
        this.flows = flows;
        this.inGateway = new InstalledTable(machine.in(Gateway.NAMESPACE));
        this.onMachine = new InstalledTable(machine);
        this.vxlanGuard = new InstalledTable(machine);
        this.yielded = new YieldedPorts(folder.resolve("yielded"));
        this.forwarding = new IpForwarding(Path.of("/proc/sys/net/ipv4/conf"), folder);
        this.chains = new ForwardChains(machine, ForwardChains.LEGACY_TABLES);
        this.filter = new PortFilter(machine, firewall);
    }

    /** Closes the VXLAN port of these networks to all but their nodes. */
    public void guard(List<KnownNetwork> networks) throws IOException, InterruptedException {
        vxlanGuard.keep(VxlanGuard.table(networks));
    }

    /**
     * Writes the rules, those of the gateway first, so that the machine forwards no port that the gateway does not
     * know.
     */
    public void keep(List<KnownNetwork> networks, List<PortPublication> publications)
            throws IOException, InterruptedException {
        inGateway.keep(GatewayRules.table(networks, publications));
        List<PortPublication.Port> ports = publications.stream().flatMap(one -> one.ports().stream()).toList();
        List<FirewallPolicy> policy =
                networks.stream().limit(1).map(network -> network.info().orElseThrow().getFirewall()).toList();
        // New tasks take over a port that another program has released, without waiting for the next audit.
        if (!ports.equals(opened) || !yielded.ports().isEmpty() || !policy.equals(filteredBy)) {
            filter.keep(networks, ports); // first, so that no port is open for a moment
            filteredBy = policy;
            open(publications);
            opened = ports;
        }
    }

    private void open(List<PortPublication> publications) throws IOException, InterruptedException {
        Set<ListeningPort> listeners = ListeningPort.on(publications);
        listeners.removeIf(ListeningPort::ipv6);
        yielded.update(publications, listeners, RunningTime.nanos());
        MachineRules rules = rules(publications);
        for (ListeningPort listener : rules.conflicts()) {
            Defects.recurs(
                    "another program listens on the published port " + listener.port() + "/" + listener.protocol(),
                    InstalledTable.AUDIT);
            if (!conflicts.contains(listener)) {
                LOG.warn("networks: this node does not forward port {}/{} to the service that publishes it: another"
                        + " program of the machine listens there; publish another port, or stop the program",
                        listener.port(), listener.protocol());
            }
        }
        conflicts = rules.conflicts();
        Map<String, List<String>> unrouted = forwarding.unrouted(MachineFacts.interfaces());
        machineFlowsDue |= onMachine.keep(rules.table(unrouted));
        Set<String> forwarded = new TreeSet<>(unrouted.keySet());
        forwarded.add(Gateway.MACHINE_LINK); // enabled each time, since a change of net.ipv4.ip_forward resets it
        forwarding.enable(forwarded);
        if (!upgraded) {
            // Only the kernel may still have these tables, until the machine reboots. They would compete with the gateway for ports.
            machine.succeeds("nft", "delete", "table", "ip", "osm_mesh");
            machine.succeeds("nft", "delete", "table", "inet", "osm_guard");
            upgraded = true;
        }
    }

    private MachineRules rules(List<PortPublication> publications) {
        return new MachineRules(publications, yielded.ports());
    }

    /** Adds the rules that let the gateway's packets pass the machine's FORWARD chain. */
    public void passFirewall() throws IOException, InterruptedException {
        if (chainsDue) {
            chains.keep();
            chainsDue = false;
        }
    }

    /** Removes the flows that the last {@link #keep} has made stale. */
    public void moveFlows(List<PortPublication> publications) throws IOException, InterruptedException {
        List<PortPublication> udp = GatewayRules.withUdp(publications);
        if (!udp.equals(tracked)) {
            flows.remove(Gateway.NAMESPACE, GatewayRules.stale(udp));
            tracked = udp;
        }
        if (machineFlowsDue) {
            flows.remove(Namespaces.MACHINE, rules(publications).stale(MachineFacts.addresses()));
            machineFlowsDue = false;
        }
    }

    /** Lets the next calls notice changes of the machine: its firewall, interfaces and programs. */
    public void auditMachine() throws InterruptedException {
        onMachine.audit();
        vxlanGuard.audit();
        opened = null;
        chainsDue = true;
    }

    public void auditGateway() throws InterruptedException {
        inGateway.audit();
    }

    public void remove() throws IOException, InterruptedException {
        forwarding.restore();
        machine.succeeds("nft", "delete", "table", "ip", MachineRules.TABLE);
        machine.succeeds("nft", "delete", "table", "ip", VxlanGuard.TABLE);
        chains.remove();
        filter.remove();
    }
}
