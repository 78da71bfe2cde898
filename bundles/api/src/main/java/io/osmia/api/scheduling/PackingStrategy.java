package io.osmia.api.scheduling;

import java.util.Comparator;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A ranking strategy that chooses among nodes of equal rank by how well the tasks fit them. Of nodes with the same rank and
 * the same free processors and memory, the scheduler looks at no more than it has tasks.
 */
@ConsumerType
public interface PackingStrategy extends RankingStrategy {

    /**
     * The order of nodes with equal ranks, the preferred one first.
     *
     * @param group the tasks to place
     */
    Comparator<Room> fit(TaskGroup group);

    /** The order by rank, then by fit. An implementation of its own has to agree with both. */
    @Override
    default Comparator<Candidate> order(TaskGroup group) {
        return RankingStrategy.super.order(group).thenComparing(Room::of, fit(group));
    }

    /**
     * The resources of a node that are not reserved; negative if more is reserved than it has.
     *
     * @param nanoCpus in billionths of a processor
     * @param memoryBytes in bytes
     */
    record Room(long nanoCpus, long memoryBytes) {

        /** The room on a node. */
        public static Room of(Candidate candidate) {
            return new Room(candidate.available().nanoCpus(), candidate.available().memoryBytes());
        }
    }
}
