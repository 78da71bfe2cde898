package io.osmia.scheduler.internal.cluster;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rankings that are in use. Few at a time, as each of them has to follow the changes of all nodes. */
final class Rankings {

    private static final int MOST = 16;

    /** In the order of their last use. */
    private final Map<Ranking.Key, Ranking> used = new LinkedHashMap<>(2 * MOST, 0.75f, true);

    /**
     * The ranking, if it is worth it: when it is asked for again and fewer than {@value #MOST} others were asked for meanwhile.
     *
     * @param nodes all that exist
     */
    Optional<Ranking> get(Ranking.Key key, Collection<NodeState> nodes) {
        @Nullable Ranking ranking = used.get(key);
        if (ranking == null) {
            if (used.size() == MOST) {
                used.remove(used.keySet().iterator().next());
            }
            ranking = new Ranking(key);
            used.put(key, ranking);
        }
        return ranking.ask(nodes) ? Optional.of(ranking) : Optional.empty();
    }

    void changed(NodeState node) {
        for (Ranking ranking : used.values()) {
            ranking.changed(node);
        }
    }
}
