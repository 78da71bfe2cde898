package io.osmia.scheduler.internal.preemption;

import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.scheduler.internal.cluster.TentativePlacement;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The room that each node could make for one kind of task, sorted by cost. It follows the placements of its round. */
final class RoomIndex {

    /** The rooms of equal cost. */
    static final class Tier {
        private int size;
        private int arrivals;

        boolean isEmpty() {
            return size == 0;
        }

        /** Grows whenever a room joins the tier. */
        int arrivals() {
            return arrivals;
        }
    }

    /** @param gateUses see {@link VictimRules#gateUses} */
    record Offer(Room room, Tier tier, int gateUses) {}

    private final TentativePlacement tentative;
    private final VictimRules rules;
    private final BiFunction<NodeState, Consumer<String>, Optional<Room>> search;
    private final Map<NodeState, Offer> offers;
    private final SortedMap<Room, Tier> tiers;
    private final Set<NodeState> vetoed = new LinkedHashSet<>();
    private final List<String> touched;
    /** How many of the touched nodes have a new offer. */
    private int followed;

    RoomIndex(TentativePlacement tentative, VictimRules rules, Comparator<Room> cost,
            BiFunction<NodeState, Consumer<String>, Optional<Room>> search) {
        this.tentative = tentative;
        this.rules = rules;
        this.search = search;
        this.offers = HashMap.newHashMap(tentative.nodes().size());
        this.tiers = new TreeMap<>(cost);
        this.touched = tentative.touched();
        this.followed = touched.size();
        tentative.nodes().forEach(this::renew);
    }

    private void renew(NodeState node) {
        if (offers.remove(node) instanceof Offer former) {
            former.tier().size--;
        }
        if (search.apply(node, _ -> vetoed.add(node)).orElse(null) instanceof Room room) {
            Tier tier = tiers.computeIfAbsent(room, _ -> new Tier());
            tier.size++;
            tier.arrivals++;
            offers.put(node, new Offer(room, tier, rules.gateUses()));
        }
    }

    private void follow() {
        while (followed < touched.size()) {
            if (tentative.node(touched.get(followed++)) instanceof NodeState node) {
                renew(node);
            }
        }
    }

    /** Null if the node can make no room. */
    @Nullable
    Offer offer(NodeState node) {
        follow();
        Offer offer = offers.get(node);
        if (offer == null || offer.gateUses() == rules.gateUses()) {
            return offer;
        }
        renew(node);
        return offers.get(node);
    }

    /** The cheapest first. */
    Collection<Tier> tiers() {
        follow();
        return tiers.values();
    }

    /** The nodes on which a task was not allowed to give way. */
    Collection<NodeState> vetoed() {
        return vetoed;
    }
}
