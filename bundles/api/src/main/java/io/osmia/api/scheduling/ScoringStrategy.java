package io.osmia.api.scheduling;

import java.util.Comparator;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A strategy that also says by how much one node is better than another. In a combination of strategies its scores count in place of
 * its ranks (rule 4.4.11), so a small difference yields to the other strategies, and a large one does not. A strategy that is used alone
 * is only asked for its order.
 *
 * @since 1.6
 */
@ConsumerType
public interface ScoringStrategy extends SchedulingStrategy {

    /** The score of an ideal node. It counts like the first rank, and 0 like the last. */
    int BEST = 100;

    /**
     * How well the node suits the next task of the group. Equal arguments always get the same score.
     *
     * @return from 0 to {@link #BEST}; another number is a fault of the strategy
     */
    int score(TaskGroup group, Candidate candidate);

    /** The highest score first. An implementation of its own may only order the nodes with equal scores. */
    @Override
    default Comparator<Candidate> order(TaskGroup group) {
        return Comparator.comparingInt(candidate -> -score(group, candidate));
    }
}
