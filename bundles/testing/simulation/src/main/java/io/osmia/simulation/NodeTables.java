package io.osmia.simulation;

import io.osmia.dispatcher.internal.Sink;
import io.osmia.dispatcher.internal.networks.NetworkFacts;
import io.osmia.dispatcher.internal.networks.NetworkFeed;
import io.osmia.network.internal.facts.KnownNetwork;
import io.osmia.network.internal.facts.NetworkState;
import io.osmia.store.loop.SteppedLoop;
import io.osmia.wire.osmia.NetworkNews;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** The backends that each machine knows, by the real code of leader and node. A machine keeps them without a leader, and loses them when it is off. */
final class NodeTables {
    private final SimulatedCluster cluster;
    private final Map<String, NetworkState> states = new TreeMap<>();
    private final SortedMap<String, Map<String, List<String>>> tables = new TreeMap<>();
    /** The machines that follow the present leader. */
    private final Set<String> following = new TreeSet<>();
    private BiConsumer<String, Sink<NetworkNews>> follow = (_, _) -> {};
    private long term;

    NodeTables(SimulatedCluster cluster) {
        this.cluster = cluster;
        cluster.onNewLeader(this::tick); // simulated agents do not await the withdrawal of a task, so no table may lag
    }

    void tick() {
        if (cluster.leader() instanceof Leader leader && leader.term() != term) {
            startFeed(leader);
        }
        for (Machine machine : cluster.machines()) {
            if (!machine.running()) {
                states.remove(machine.id());
                tables.remove(machine.id());
                following.remove(machine.id());
            } else if (following.add(machine.id())) {
                follow.accept(machine.id(),
                        new MessageStream<>(cluster, machine::isReachable, news -> apply(machine.id(), news), _ -> {}));
            }
        }
    }

    private void startFeed(Leader leader) {
        NetworkFeed feed = new NetworkFeed(new NetworkFacts(_ -> ""), cluster.view());
        SteppedLoop loop = leader.run("node-networks", feed);
        term = leader.term();
        following.clear();
        follow = (node, sink) -> {
            feed.follow(node, sink);
            loop.wake();
        };
    }

    private void apply(String machine, NetworkNews news) {
        NetworkState state = states.computeIfAbsent(machine, NetworkState::new);
        state.learn(news);
        state.get("ingress").ifPresent(ingress -> tables.put(machine, ingress.backends()));
    }

    /** The networks that a machine knows. */
    List<KnownNetwork> networks(String machine) {
        return states.get(machine) instanceof NetworkState state ? state.joined() : List.of();
    }

    /** For each machine that takes requests, the {@link KnownNetwork#backends} of the published ports. */
    SortedMap<String, Map<String, List<String>>> byMachine() {
        return tables;
    }
}
