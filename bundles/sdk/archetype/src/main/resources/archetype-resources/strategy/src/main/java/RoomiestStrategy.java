package ${package};

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import java.util.Comparator;
import org.osgi.service.component.annotations.Component;

/** Prefers the node with most free memory, and among equal ones the one with fewest tasks. */
@Component
public final class RoomiestStrategy implements SchedulingStrategy {

    /** Number of recent failures of a service from which on its tasks should go elsewhere. */
    private static final int TOO_MANY_FAILURES = 5;

    /** Services name it: {@code osmia service create --strategy ${artifactId}}. */
    @Override
    public String name() {
        return "${artifactId}";
    }

    /** The preferred node comes first. The scheduler asks again for a node after each task that it got. */
    @Override
    public Comparator<Candidate> order(TaskGroup group) {
        return Comparator.comparing((Candidate candidate) -> candidate.recentFailures() >= TOO_MANY_FAILURES)
                .thenComparing(candidate -> candidate.available().memoryBytes(), Comparator.reverseOrder())
                .thenComparing(Candidate::activeTasks);
    }
}
