package io.osmia.network.internal.facts;

import io.osmia.wire.osmia.NetworkPeer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The name servers of a task, as addresses in one of its networks.
 *
 * @param asker the address of the task
 * @param server the address of its node
 * @param spare the address of the node that answers while the task's node is stopped; empty when there is none
 */
public record ResolverRoute(String asker, String server, String spare) {

    /** The name server address inside tasks. It is the same as Docker's, which configurations of proxies often name. */
    public static final String RESOLVER = "127.0.0.11";

    private record Choice(KnownNetwork network, String spare, long shared) {}

    /** @param tasks the networks of each task */
    public static Map<String, ResolverRoute> of(Map<String, List<KnownNetwork>> tasks) {
        Map<List<KnownNetwork>, Choice> choices = new HashMap<>();
        Map<String, ResolverRoute> routes = new HashMap<>();
        tasks.forEach((task, networks) -> {
            Choice choice = choices.computeIfAbsent(networks, ResolverRoute::choose);
            routes.put(task, new ResolverRoute(
                    choice.network().endpoint(task).orElseThrow().getAddress(),
                    choice.network().own().orElseThrow().getAddress(),
                    choice.spare()));
        });
        return routes;
    }

    /** A node only knows the names of its own networks, so the spare is the node that is in most of the task's networks. */
    private static Choice choose(List<KnownNetwork> networks) {
        List<KnownNetwork> named = networks.stream().filter(network -> !network.ingress()).toList();
        List<KnownNetwork> ingress = networks.stream().filter(KnownNetwork::ingress).toList();
        return best(named, named)
                .or(() -> best(ingress, named))
                .orElseGet(() -> new Choice(networks.getFirst(), "", 0));
    }

    private static Optional<Choice> best(List<KnownNetwork> candidates, List<KnownNetwork> named) {
        return candidates.stream()
                .flatMap(network -> network.others().stream()
                        .filter(peer -> !peer.getDown())
                        .map(peer -> new Choice(network, peer.getAddress(), shared(peer, named))))
                .max(Comparator.comparingLong(Choice::shared));
    }

    private static long shared(NetworkPeer peer, List<KnownNetwork> networks) {
        return networks.stream().filter(network -> network.hasNode(peer.getNodeId())).count();
    }
}
