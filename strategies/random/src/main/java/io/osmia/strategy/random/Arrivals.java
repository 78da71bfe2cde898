package io.osmia.strategy.random;

import io.osmia.api.scheduling.Candidate;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Models the arrival of tasks at the nodes as independent Poisson processes of the same rate. The node with the
 * earliest next arrival is then uniformly random, although a node's rank only changes with its own number of tasks.
 */
final class Arrivals {

    private final long seed;
    /** The last computed arrival of each node; the next call usually has the same number of tasks, or one more. */
    private final Map<String, Arrival> known = new HashMap<>();

    /**
     * @param failures of the service on the node; they change the random numbers, so that a retry may choose another
     *     node
     * @param number of tasks that arrived before
     */
    private record Arrival(int failures, int number, double time) {

        boolean leadsTo(Candidate candidate) {
            return failures == candidate.recentFailures() && number <= candidate.serviceTasks();
        }
    }

    Arrivals(long seed) {
        this.seed = seed;
    }

    /** The arrival time of the node's next task of the service. */
    double next(Candidate candidate) {
        String node = candidate.node().id();
        long source = mix(mix(seed + node.hashCode()) + candidate.recentFailures());
        @Nullable Arrival last = known.get(node);
        Arrival arrival = last != null && last.leadsTo(candidate)
                ? last
                : new Arrival(candidate.recentFailures(), 0, interval(source));
        while (arrival.number() < candidate.serviceTasks()) {
            int number = arrival.number() + 1;
            arrival = new Arrival(arrival.failures(), number, arrival.time() + interval(mix(source + number)));
        }
        known.put(node, arrival);
        return arrival.time();
    }

    /** An exponentially distributed number. StrictMath, because all managers have to calculate the same. */
    private static double interval(long random) {
        double uniform = ((random >>> 11) + 1) * 0x1.0p-53;
        return -StrictMath.log(uniform);
    }

    /** The output function of SplitMix64: each bit of the number affects all bits of the result. */
    private static long mix(long number) {
        long mixed = number + 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }
}
