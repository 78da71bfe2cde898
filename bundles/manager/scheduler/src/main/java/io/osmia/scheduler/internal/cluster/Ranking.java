package io.osmia.scheduler.internal.cluster;

import io.osmia.wire.swarmkit.Node;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The nodes in the order of a strategy. Changed nodes are marked, and sorted in before the next use, so the cost
 * depends on the number of changes and not of nodes. Used by one thread at a time.
 */
public final class Ranking {

    /** Requests after which the ranking is built: sorting costs about as much as two scans of all nodes. */
    private static final int WORTH_SORTING = 2;

    private final List<Label> labels;
    private final boolean byRoom;
    private final Function<NodeState, TreapEntry> newPlace;
    private final Map<NodeState, TreapEntry> places = new HashMap<>();
    private final Map<NodeKind, NodeTreap> treaps = new LinkedHashMap<>();
    private final ArrayDeque<TreapEntry> stale = new ArrayDeque<>();
    private int asked;

    /**
     * Identifies a ranking.
     *
     * @param strategy number of the strategy
     * @param byRoom whether the strategy chooses among nodes of equal rank by their free resources
     * @param labels the labels by which nodes are told apart: those that the placement mentions
     * @param serviceId the service whose tasks count; empty for the order of nodes that have none of a service's tasks,
     *     which is the same for all services
     */
    public record Key(long strategy, boolean byRoom, Set<Label> labels, String serviceId) {}

    Ranking(Key key) {
        this.labels = List.copyOf(key.labels());
        this.byRoom = key.byRoom();
        this.newPlace = node -> new TreapEntry(node, byRoom);
    }

    boolean isByRoom() {
        return byRoom;
    }

    /** Counts a request, and returns whether the ranking is built by now. */
    boolean ask(Collection<NodeState> nodes) {
        if (asked < WORTH_SORTING && ++asked == WORTH_SORTING) {
            nodes.forEach(this::changed);
        }
        return asked == WORTH_SORTING;
    }

    void changed(NodeState node) {
        if (asked < WORTH_SORTING) {
            return;
        }
        TreapEntry place = places.computeIfAbsent(node, newPlace);
        if (!place.stale) {
            place.stale = true;
            stale.add(place);
        }
    }

    /**
     * Sorts in the nodes that have changed.
     *
     * @param rank calls the strategy; when it throws, the node stays marked for the next call
     */
    void refresh(ToLongFunction<NodeState> rank) {
        while (!stale.isEmpty()) {
            TreapEntry place = stale.element();
            boolean known = place.node.known();
            long now = known ? rank.applyAsLong(place.node) : 0;
            stale.remove();
            place.stale = false;
            @Nullable NodeTreap former = place.treap;
            if (former != null) {
                former.remove(place);
            }
            if (known) {
                place.rank = now;
                place.cpus = place.node.freeCpus();
                place.memory = place.node.freeMemory();
                treap(place).add(place);
            } else {
                places.remove(place.node);
            }
            if (former != null && former.isEmpty()) {
                treaps.remove(former.kind);
            }
        }
    }

    /** The treap for the node's kind. It is only looked up again when the node itself has changed, not its load. */
    private NodeTreap treap(TreapEntry place) {
        Node described = place.node.node();
        @Nullable NodeTreap treap = place.treap;
        if (treap == null || place.described != described) {
            treap = treaps.computeIfAbsent(NodeKind.of(place.node, labels), NodeTreap::new);
            place.treap = treap;
            place.described = described;
        }
        return treap;
    }

    /** One treap for each kind of node. */
    Collection<NodeTreap> treaps() {
        return treaps.values();
    }
}
