package io.osmia.checks;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import java.io.Serial;
import java.time.Duration;
import java.util.Comparator;

/** The order of a strategy with the scheduler's time limit, so that checking a slow strategy does not take minutes. */
final class TimedOrder implements Comparator<Candidate> {

    /** Time that the scheduler allows for this number of comparisons. */
    private static final Duration BUDGET = Duration.ofSeconds(2);

    private static final int BUDGETED = 100_000;

    private final long began = System.nanoTime();
    private final Comparator<Candidate> order;
    private int comparisons;

    /** The time is used up. */
    static final class TooSlow extends RuntimeException {

        @Serial
        private static final long serialVersionUID = 1L;

        TooSlow() {
            super("it needs more than " + BUDGET.toSeconds() + " s for 100,000 comparisons");
        }
    }

    TimedOrder(SchedulingStrategy strategy, TaskGroup group) {
        this.order = strategy.order(group);
    }

    @Override
    public int compare(Candidate one, Candidate other) {
        int result = order.compare(one, other);
        if (System.nanoTime() - began > BUDGET.toNanos() * (1 + ++comparisons / BUDGETED)) {
            throw new TooSlow();
        }
        return result;
    }
}
