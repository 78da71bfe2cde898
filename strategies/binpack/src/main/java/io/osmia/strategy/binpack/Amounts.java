package io.osmia.strategy.binpack;

import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.PackingStrategy.Room;
import java.util.List;
import java.util.Map;

/** Calculations with the resources of a node. */
final class Amounts {

    private Amounts() {}

    /** The reserved share of the resource that is scarcest on the node: 0 if nothing is reserved, 1 if it is used up. */
    static double reservedShare(Candidate candidate) {
        ResourceAmounts total = candidate.node().described();
        ResourceAmounts free = candidate.available();
        double share = Math.max(
                share(total.nanoCpus(), free.nanoCpus()), share(total.memoryBytes(), free.memoryBytes()));
        for (Map.Entry<String, Long> kind : total.discrete().entrySet()) {
            share = Math.max(share, share(kind.getValue(), free.discrete().getOrDefault(kind.getKey(), 0L)));
        }
        for (Map.Entry<String, List<String>> kind : total.named().entrySet()) {
            int left = free.named().getOrDefault(kind.getKey(), List.of()).size();
            share = Math.max(share, share(kind.getValue().size(), left));
        }
        return share;
    }

    /**
     * The reserved share. It is 0 for a resource that the node lacks; the free amount may be negative after the node
     * has shrunk.
     */
    private static double share(long total, long free) {
        return total <= 0 ? 0 : Math.clamp((double) (total - free) / total, 0, 1);
    }

    /** How many tasks with this reservation fit into the free resources, as far as processors and memory limit them. */
    static long room(Room free, ResourceAmounts reservation) {
        return Math.min(
                room(free.nanoCpus(), reservation.nanoCpus()), room(free.memoryBytes(), reservation.memoryBytes()));
    }

    private static long room(long free, long each) {
        return each <= 0 ? Long.MAX_VALUE : free / each;
    }
}
