package io.osmia.strategy.binpack;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.PackingStrategy;
import io.osmia.api.scheduling.PreemptingStrategy;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.api.scheduling.VictimSet;
import java.util.Comparator;
import org.osgi.service.component.annotations.Component;

/**
 * Fills one node before it uses the next (rule 4.4.8). The fullest node comes first; of several empty ones, that with
 * room for most tasks of the group. Nodes where the service keeps failing come last.
 */
@Component(service = SchedulingStrategy.class)
public final class BinpackStrategy implements PackingStrategy, PreemptingStrategy {

    /** A node with this number of recent failures of a service is avoided for that service (rule 4.2.3). */
    private static final int DOUBTFUL = 5;

    /* Bit widths of the three numbers in a rank. Larger numbers are capped. */
    private static final int FAILURE_BITS = 11;
    private static final int SHARE_BITS = 32;
    private static final int TASK_BITS = 20;

    @Override
    public String name() {
        return "binpack";
    }

    @Override
    public long rank(Candidate candidate) {
        long rank = Math.min(doubt(candidate), largest(FAILURE_BITS));
        rank = mostFirst(rank, SHARE_BITS, (long) Math.ceil(Amounts.reservedShare(candidate) * largest(SHARE_BITS)));
        // tasks without reservations make a node no fuller, but it is in use
        return mostFirst(rank, TASK_BITS, candidate.activeTasks());
    }

    @Override
    public Comparator<Room> fit(TaskGroup group) {
        return Comparator.comparingLong((Room free) -> Amounts.room(free, group.reservation())).reversed();
    }

    /** Of the sets that disturb the fewest tasks, the one that leaves its node the fullest. */
    @Override
    public Comparator<VictimSet> victimOrder(TaskGroup group) {
        return Comparator.comparingInt((VictimSet set) -> set.victims().size())
                .thenComparingLong(set -> set.victims().stream().filter(VictimSet.Victim::running).count())
                .thenComparingDouble(set -> -Amounts.reservedShare(set.candidate()));
    }

    /** Appends a number to the rank as a tie-breaker; larger numbers rank first. */
    private static long mostFirst(long rank, int bits, long number) {
        return rank << bits | (largest(bits) - Math.min(number, largest(bits)));
    }

    private static long largest(int bits) {
        return (1L << bits) - 1;
    }

    private static int doubt(Candidate candidate) {
        return candidate.recentFailures() < DOUBTFUL ? 0 : candidate.recentFailures();
    }
}
