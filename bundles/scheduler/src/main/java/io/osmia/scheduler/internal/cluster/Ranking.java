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
 * The nodes in the order that a strategy gives them. Changes of nodes are noted when they happen and sorted in before the next
 * use, so the costs follow the changes and not the number of nodes. Used by one thread at a time.
 */
public final class Ranking {

    /** To sort the nodes takes about as long as to look at all of them twice. */
    private static final int WORTH_SORTING = 2;

    private final List<Label> labels;
    private final boolean byRoom;
    private final Function<NodeState, TreapEntry> newPlace;
    private final Map<NodeState, TreapEntry> places = new HashMap<>();
    private final Map<NodeKind, NodeTreap> shelves = new LinkedHashMap<>();
    private final ArrayDeque<TreapEntry> stale = new ArrayDeque<>();
    private int asked;

    /**
     * What determines the order.
     *
     * @param strategy number of the strategy
     * @param byRoom whether the strategy chooses among nodes of equal rank by their free resources
     * @param labels the labels by which nodes are told apart: those that the placement mentions
     * @param serviceId the service whose tasks count; empty for the order of nodes that have none of a service's tasks, which is
     *     the same for all services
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

    /** Whether it has been asked for often enough to be used. */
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
     * Sorts in what has changed.
     *
     * @param rank calls the strategy. When it throws, the node stays noted, and nothing is lost
     */
    void refresh(ToLongFunction<NodeState> rank) {
        while (!stale.isEmpty()) {
            TreapEntry place = stale.element();
            boolean known = place.node.known();
            long now = known ? rank.applyAsLong(place.node) : 0;
            stale.remove();
            place.stale = false;
            @Nullable NodeTreap former = place.shelf;
            if (former != null) {
                former.remove(place);
            }
            if (known) {
                place.rank = now;
                place.cpus = place.node.freeCpus();
                place.memory = place.node.freeMemory();
                shelf(place).add(place);
            } else {
                places.remove(place.node);
            }
            if (former != null && former.isEmpty()) {
                shelves.remove(former.kind);
            }
        }
    }

    /** Where the node belongs: mostly where it was, as only its load has changed. */
    private NodeTreap shelf(TreapEntry place) {
        Node described = place.node.node();
        @Nullable NodeTreap shelf = place.shelf;
        if (shelf == null || place.described != described) {
            shelf = shelves.computeIfAbsent(NodeKind.of(place.node, labels), NodeTreap::new);
            place.shelf = shelf;
            place.described = described;
        }
        return shelf;
    }

    /** One for each kind of nodes. */
    Collection<NodeTreap> shelves() {
        return shelves.values();
    }
}
