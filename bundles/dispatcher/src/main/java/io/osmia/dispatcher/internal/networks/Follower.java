package io.osmia.dispatcher.internal.networks;

import io.osmia.dispatcher.internal.Sink;
import io.osmia.dispatcher.internal.networks.NetworkFacts.Key;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.NetworkNews;
import java.util.LinkedHashSet;
import java.util.Set;

/** One node that follows its networks. What it has not been told yet is kept as keys, so a slow node costs little. */
final class Follower {

    /** Facts in one message: some 100 kB. Nodes take a message with 1,000 for a continued one of an earlier version. */
    private static final int MOST = 900;

    private final String nodeId;
    private final Sink<NetworkNews> sink;
    private final NetworkFacts facts;
    private final Set<Key> due = new LinkedHashSet<>();
    private Set<String> networks = Set.of();
    private boolean complete = true;
    /** Versions of the store: the latest that the node is to confirm, that it was asked to confirm, and that it has confirmed. */
    private long wanted;
    private long asked;
    private long confirmed;

    Follower(String nodeId, Sink<NetworkNews> sink, NetworkFacts facts) {
        this.nodeId = nodeId;
        this.sink = sink;
        this.facts = facts;
    }

    Sink<NetworkNews> sink() {
        return sink;
    }

    Set<String> networks() {
        return networks;
    }

    /** Begins again with everything. */
    void restart(View view, Set<String> now) {
        due.clear();
        complete = true;
        networks = Set.of();
        enter(view, now);
    }

    /** The node has an address in these networks now. It forgets a network as soon as it hears that it has none there. */
    void enter(View view, Set<String> now) {
        for (String network : now) {
            if (!networks.contains(network)) {
                due.addAll(facts.all(view, network));
            }
        }
        due.removeIf(key -> !now.contains(key.network()));
        for (String network : networks) {
            if (!now.contains(network)) {
                due.add(new Key(network, Table.NODES, nodeId));
            }
        }
        networks = now;
    }

    void changed(Key key) {
        if (networks.contains(key.network())) {
            due.add(key);
        }
    }

    /** Whether the node's rules reflect this version; if not, the next {@link #flush} asks it to confirm. */
    boolean hasConfirmed(long version) {
        wanted = Math.max(wanted, version);
        return confirmed >= version;
    }

    void confirm(long version) {
        confirmed = Math.max(confirmed, Math.min(version, asked));
    }

    /** Tells what there is to tell, as far as the connection takes it. */
    void flush(View view) {
        while ((complete || !due.isEmpty() || asked < wanted) && sink.ready()) {
            NetworkNews.Builder news = NetworkNews.newBuilder().setComplete(complete);
            var keys = due.iterator();
            for (int i = 0; i < MOST && keys.hasNext(); i++) {
                Key key = keys.next();
                keys.remove();
                facts.of(view, key).ifPresentOrElse(news::addFacts, () -> news.addGone(key.toString()));
            }
            complete = false;
            if (due.isEmpty() && asked < wanted) {
                asked = view.version();
                news.setConfirm(asked);
            }
            sink.send(news.setContinued(!due.isEmpty()).build());
        }
    }
}
