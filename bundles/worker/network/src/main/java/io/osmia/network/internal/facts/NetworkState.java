package io.osmia.network.internal.facts;

import io.osmia.wire.osmia.NetworkFact;
import io.osmia.wire.osmia.NetworkNews;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The facts that the leader has sent about the networks of this node. Not thread-safe. */
public final class NetworkState {

    private final String self;
    private final Map<String, NetworkFact> facts = new HashMap<>();
    private final Map<String, KnownNetwork> networks = new TreeMap<>();
    private SilentNodes silent = SilentNodes.NONE;

    public NetworkState(String self) {
        this.self = self;
    }

    /** Applies a message, and returns the ids of the networks that it changed. */
    public Set<String> learn(NetworkNews news) {
        Set<String> changed = new TreeSet<>();
        Set<String> gone = new HashSet<>(news.getGoneList());
        if (news.getComplete()) {
            gone.addAll(facts.keySet());
            news.getFactsList().forEach(fact -> gone.remove(fact.getKey()));
        }
        for (String key : gone) {
            NetworkFact fact = facts.remove(key);
            if (fact != null) {
                String id = KnownNetwork.idOf(fact);
                changed.add(id);
                network(id).forget(fact);
            }
        }
        for (NetworkFact fact : news.getFactsList()) {
            if (!fact.equals(facts.put(fact.getKey(), fact))) {
                String id = KnownNetwork.idOf(fact);
                changed.add(id);
                network(id).learn(fact);
            }
        }
        return changed;
    }

    /** Replaces the nodes that do not answer, and returns whether that changes the backends of a service. */
    public boolean setSilent(SilentNodes nodes) {
        List<?> before = joined().stream().map(KnownNetwork::backends).toList();
        silent = nodes;
        return !before.equals(joined().stream().map(KnownNetwork::backends).toList());
    }

    private KnownNetwork network(String id) {
        return networks.computeIfAbsent(id, any -> new KnownNetwork(self, () -> silent));
    }

    public Collection<NetworkFact> facts() {
        return facts.values();
    }

    public Set<String> ids() {
        return new TreeSet<>(networks.keySet());
    }

    /** The network with this id, if this node has an address in it. */
    public Optional<KnownNetwork> get(String id) {
        return Optional.ofNullable(networks.get(id))
                .filter(network -> network.info().isPresent() && network.own().isPresent());
    }

    /** All networks in which this node has an address, in the order of their ids. */
    public List<KnownNetwork> joined() {
        return networks.keySet().stream().flatMap(id -> get(id).stream()).toList();
    }

    /** The networks of each task of this node. */
    public Map<String, List<KnownNetwork>> ownTasks() {
        Map<String, List<KnownNetwork>> tasks = new TreeMap<>();
        for (KnownNetwork network : joined()) {
            network.ownTasks().forEach(task -> tasks.computeIfAbsent(task, any -> new ArrayList<>()).add(network));
        }
        return tasks;
    }

    /** Drops a network that this node has left. The leader sends all its facts again when the node returns. */
    public void forget(String id) {
        networks.remove(id);
        facts.values().removeIf(fact -> KnownNetwork.idOf(fact).equals(id));
    }
}
