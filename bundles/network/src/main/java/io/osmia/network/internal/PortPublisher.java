package io.osmia.network.internal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the rules between the world and the tasks, in the gateway and on the machine. Not thread-safe. */
final class PortPublisher {

    private static final Logger LOG = LoggerFactory.getLogger(PortPublisher.class);

    private final Machine machine;
    private final Flows flows;
    private final InstalledTable inGateway;
    private final InstalledTable onMachine;
    private final Forwarding forwarding;
    private final ForwardChains chains;

    /** The publications with UDP, as the gateway's flows have them; null when that is unknown. */
    private @Nullable List<Publication> tracked;

    /** The ports that the machine's rules were written for; null when the machine has to be looked at again. */
    private @Nullable List<Publication.Port> opened;

    private List<Listener> conflicts = List.of();
    private boolean machineFlowsDue;
    private boolean chainsDue = true;
    private boolean upgraded;

    /** @param folder the node's folder for networks */
    PortPublisher(Machine machine, Flows flows, Path folder) {
        this.machine = machine;
        this.flows = flows;
        this.inGateway = new InstalledTable(machine.in(Gateway.NAMESPACE));
        this.onMachine = new InstalledTable(machine);
        this.forwarding = new Forwarding(Path.of("/proc/sys/net/ipv4/conf"), folder);
        this.chains = new ForwardChains(machine, ForwardChains.LEGACY_TABLES);
    }

    /** The gateway comes first, so that the machine passes it no port that it does not know. */
    void keep(List<KnownNetwork> networks, List<Publication> publications) throws IOException, InterruptedException {
        inGateway.keep(GatewayRules.table(networks, publications));
        List<Publication.Port> ports = publications.stream().flatMap(one -> one.ports().stream()).toList();
        if (!ports.equals(opened)) {
            open(publications);
            opened = ports;
        }
    }

    private void open(List<Publication> publications) throws IOException, InterruptedException {
        MachineRules rules = rules(publications);
        for (Listener listener : rules.conflicts()) {
            if (!conflicts.contains(listener)) {
                LOG.warn("networks: this node does not lead port {}/{} to the service that publishes it: another"
                        + " program of the machine listens there; publish another port, or end the program",
                        listener.port(), listener.protocol());
            }
        }
        conflicts = rules.conflicts();
        Map<String, List<String>> unrouted = forwarding.unrouted(MachineFacts.interfaces());
        machineFlowsDue |= onMachine.keep(rules.table(unrouted));
        Set<String> forwarded = new TreeSet<>(unrouted.keySet());
        forwarded.add(Gateway.MACHINE_LINK); // a change of net.ipv4.ip_forward resets it
        forwarding.enable(forwarded);
        if (!upgraded) {
            // The tables of versions that had the networks in the machine's own namespace.
            machine.succeeds("nft", "delete", "table", "ip", "osm_mesh");
            machine.succeeds("nft", "delete", "table", "inet", "osm_guard");
            upgraded = true;
        }
    }

    private static MachineRules rules(List<Publication> publications) throws IOException {
        return new MachineRules(publications, publications.isEmpty() ? Set.of() : Listener.in(MachineFacts.NET));
    }

    /** Lets the gateway's packets pass the firewall rules of others. */
    void passFirewall() throws IOException, InterruptedException {
        if (chainsDue) {
            chains.keep();
            chainsDue = false;
        }
    }

    /** Removes the flows that the last {@link #keep} has made stale. */
    void moveFlows(List<Publication> publications) throws IOException, InterruptedException {
        List<Publication> udp = GatewayRules.withUdp(publications);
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
    void auditMachine() throws InterruptedException {
        onMachine.audit();
        opened = null;
        chainsDue = true;
    }

    void auditGateway() throws InterruptedException {
        inGateway.audit();
    }

    void remove() throws IOException, InterruptedException {
        forwarding.restore();
        machine.succeeds("nft", "delete", "table", "ip", MachineRules.TABLE);
        chains.remove();
    }
}
