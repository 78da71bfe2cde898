package io.osmia.strategy.random;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import java.util.Comparator;
import org.osgi.service.component.annotations.Component;

/**
 * Gives each task to a random node, whatever is on it (rule 4.4.9). Nodes where the service keeps failing come last. The
 * random numbers only depend on the service, the nodes and their tasks: the same input gives the same order.
 */
@Component
public final class RandomStrategy implements SchedulingStrategy {

    /** A node with this number of recent failures of a service is avoided for that service (rule 4.2.3). */
    private static final int DOUBTFUL = 5;

    @Override
    public String name() {
        return "random";
    }

    @Override
    public Comparator<Candidate> order(TaskGroup group) {
        Arrivals arrivals = new Arrivals(group.serviceId().hashCode());
        return Comparator.comparingInt(RandomStrategy::doubt).thenComparingDouble(arrivals::next);
    }

    private static int doubt(Candidate candidate) {
        return candidate.recentFailures() < DOUBTFUL ? 0 : candidate.recentFailures();
    }
}
