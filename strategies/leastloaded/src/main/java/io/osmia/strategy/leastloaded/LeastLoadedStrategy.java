package io.osmia.strategy.leastloaded;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.LoadAware;
import io.osmia.api.scheduling.NodeLoad;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.ScoringStrategy;
import io.osmia.api.scheduling.TaskGroup;
import java.util.Comparator;
import org.osgi.service.component.annotations.Component;

/**
 * Prefers the node whose CPU or memory load, whichever is higher, is the lowest (rule 4.4.15). Nodes where the service keeps failing
 * come last.
 */
@Component(service = SchedulingStrategy.class)
public final class LeastLoadedStrategy implements ScoringStrategy, LoadAware {

    /** A node with this number of recent failures of a service is avoided for that service (rule 4.2.3). */
    private static final int DOUBTFUL = 5;

    /** Loads count in steps of 5 %, so that noise does not decide. A task that the measurement does not show adds one step. */
    private static final int STEPS = 20;

    /** A node may be too busy to answer. */
    private static final NodeLoad UNKNOWN = new NodeLoad(1, 1, 0);

    @Override
    public String name() {
        return "least-loaded";
    }

    @Override
    public Comparator<Candidate> order(TaskGroup group) {
        return Comparator.comparingInt(LeastLoadedStrategy::doubt)
                .thenComparingLong(LeastLoadedStrategy::expectedSteps)
                .thenComparingInt(Candidate::serviceTasks);
    }

    /** The share of the node that is expected to be idle. */
    @Override
    public int score(TaskGroup group, Candidate candidate) {
        return doubt(candidate) > 0 ? 0 : BEST - Math.clamp(expectedSteps(candidate), 0, STEPS) * BEST / STEPS;
    }

    private static long expectedSteps(Candidate candidate) {
        NodeLoad load = candidate.load().orElse(UNKNOWN);
        return Math.round(Math.max(load.cpu(), load.memory()) * STEPS) + candidate.activeTasks() - load.measuredTasks();
    }

    private static int doubt(Candidate candidate) {
        return candidate.recentFailures() < DOUBTFUL ? 0 : candidate.recentFailures();
    }
}
