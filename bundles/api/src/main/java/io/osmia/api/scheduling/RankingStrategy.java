package io.osmia.api.scheduling;

import java.util.Comparator;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A strategy that expresses its preference as a number for each node. The scheduler keeps the nodes sorted by this number,
 * so the time to place a task hardly depends on the size of the cluster. For other strategies it looks at all nodes.
 */
@ConsumerType
public interface RankingStrategy extends SchedulingStrategy {

    /**
     * The rank of a node; the node with the smallest one is preferred. It may depend on nothing else than the candidate:
     * equal candidates always have the same rank. The scheduler calls this method again when a task or another change makes a
     * different candidate of the node.
     */
    long rank(Candidate candidate);

    /** The order by rank. An implementation of its own has to agree with the ranks. */
    @Override
    default Comparator<Candidate> order(TaskGroup group) {
        return Comparator.comparingLong(this::rank);
    }
}
