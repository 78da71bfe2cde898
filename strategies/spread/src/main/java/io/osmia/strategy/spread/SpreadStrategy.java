package io.osmia.strategy.spread;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.RankingStrategy;
import io.osmia.api.scheduling.SchedulingStrategy;
import org.osgi.service.component.annotations.Component;

/**
 * Spreads the tasks of a service over the nodes (rule 4.4.1). Nodes where the service keeps failing come last.
 * Otherwise the node with fewer tasks of the service comes first, then the one with fewer tasks in total.
 */
@Component(service = SchedulingStrategy.class)
public final class SpreadStrategy implements RankingStrategy {

    /** A node with this number of recent failures of a service is avoided for that service (rule 4.2.3). */
    static final int DOUBTFUL = 5;

    /** Bit width of each of the three numbers in a rank. Larger numbers, which no real node reaches, are capped. */
    private static final int BITS = 24;

    private static final int MOST_TASKS = (1 << BITS) - 1;
    private static final int MOST_FAILURES = Short.MAX_VALUE;

    @Override
    public String name() {
        return "spread";
    }

    @Override
    public long rank(Candidate candidate) {
        long rank = Math.min(doubt(candidate), MOST_FAILURES);
        rank = rank << BITS | Math.min(candidate.serviceTasks(), MOST_TASKS);
        return rank << BITS | Math.min(candidate.activeTasks(), MOST_TASKS);
    }

    /**
     * The number of failures if it has reached the threshold, otherwise 0. So nodes below the threshold are equal, and
     * come before all others. This implements the pairwise rule "if either node has 5 failures, the one with fewer
     * wins".
     */
    private static int doubt(Candidate candidate) {
        return candidate.recentFailures() < DOUBTFUL ? 0 : candidate.recentFailures();
    }
}
