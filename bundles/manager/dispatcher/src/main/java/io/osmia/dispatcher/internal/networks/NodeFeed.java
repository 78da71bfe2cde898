package io.osmia.dispatcher.internal.networks;

import io.osmia.dispatcher.internal.Sink;
import io.osmia.dispatcher.internal.networks.NetworkFacts.Key;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.NetworkNews;
import java.util.LinkedHashSet;
import java.util.Set;

/** The stream of network facts to one node. Unsent facts are kept as keys, so a slow node costs little. */
final class NodeFeed {

    /**
     * Most facts in one message, about 100 kB. It stays below 1,000, which nodes of 1.3.0 take as the mark of a continued
     * message.
     */
    private static final int MOST = 900;

    private final String nodeId;
    private final Sink<NetworkNews> sink;
    private final NetworkFacts facts;
    private final Set<Key> due = new LinkedHashSet<>();
    private Set<String> networks = Set.of();
    private boolean complete = true;
    /**
     * Versions of the store: the latest that needs the node's confirmation, the latest that it was asked for, and the
     * latest that it has confirmed.
     */
    private long wanted;
    private long asked;
    private long confirmed;

    NodeFeed(String nodeId, Sink<NetworkNews> sink, NetworkFacts facts) {
        this.nodeId = nodeId;
        this.sink = sink;
        this.facts = facts;
    }

    Sink<NetworkNews> sink() {
        return sink;
    }

    /** Queues the complete state again. */
    void restart(View view, Set<String> now) {
        due.clear();
        complete = true;
        networks = Set.of();
        enter(view, now);
    }

    /**
     * Sets the networks in which the node has an address. The node forgets a network when its own entry there is
     * removed.
     */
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

    /** Sends the queued facts and confirmation requests while the connection is ready. */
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
