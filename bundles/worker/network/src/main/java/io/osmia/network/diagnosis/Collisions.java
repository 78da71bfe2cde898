package io.osmia.network.diagnosis;

import io.osmia.network.Finding;
import io.osmia.network.internal.facts.PortPublication;
import io.osmia.network.internal.kernel.ListeningPort;
import io.osmia.wire.VxlanIds;
import io.osmia.wire.osmia.NetworkFact;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the ports and VXLAN numbers of the cluster that a swarm or another program on this machine claims too. */
final class Collisions {

    /** Every engine in swarm mode listens on this port. */
    private static final int GOSSIP = 7946;

    private Collisions() {}

    static boolean hasSwarm(Set<ListeningPort> listeners) {
        return listeners.stream().anyMatch(listener -> listener.port() == GOSSIP);
    }

    static List<Finding> of(List<NetworkFact> facts, Set<ListeningPort> listeners) {
        boolean swarm = hasSwarm(listeners);
        return Stream.concat(ports(facts, listeners, swarm), swarm ? numbers(facts) : Stream.empty()).distinct()
                .toList();
    }

    private static Stream<Finding> ports(List<NetworkFact> facts, Set<ListeningPort> listeners, boolean swarm) {
        return facts.stream().flatMap(fact -> PortPublication.ports(fact.getService()).stream())
                .filter(port -> listeners.contains(new ListeningPort(port.protocol(), port.published(), "")))
                .map(port -> new Finding("ports",
                        "the published port " + port.published() + "/" + port.protocol() + " is held by "
                                + (swarm ? "the swarm or " : "") + "another program that listens there",
                        "stop what holds the port ('ss -tulpn' shows it), or publish another one"));
    }

    /** Encrypted networks have a port of their own. */
    private static Stream<Finding> numbers(List<NetworkFact> facts) {
        return facts.stream().filter(NetworkFact::hasNetwork).map(NetworkFact::getNetwork)
                .filter(network -> network.getVni() < VxlanIds.FIRST && !network.getEncrypted())
                .map(network -> new Finding("ports",
                        "network " + network.getName() + " has the VXLAN number " + network.getVni()
                                + ", which the swarm on this machine may use too",
                        "remove the network and create it again"));
    }
}
