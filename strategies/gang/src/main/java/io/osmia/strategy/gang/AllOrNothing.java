package io.osmia.strategy.gang;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.GangStrategy;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import java.util.Comparator;
import org.osgi.service.component.annotations.Component;

/** Places all waiting tasks of a service together, spread over the nodes. */
@Component(service = SchedulingStrategy.class)
public final class AllOrNothing implements GangStrategy {

    /** From so many recent failures of the service on, a node comes last. */
    private static final int MANY_FAILURES = 5;

    @Override
    public String name() {
        return "gang";
    }

    @Override
    public Comparator<Candidate> order(TaskGroup group) {
        return Comparator.comparing((Candidate node) -> node.recentFailures() >= MANY_FAILURES)
                .thenComparingInt(Candidate::serviceTasks).thenComparingInt(Candidate::activeTasks);
    }
}
