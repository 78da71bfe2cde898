package io.osmia.checks;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.PackingStrategy;
import io.osmia.api.scheduling.RankingStrategy;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Tries a strategy on {@link Samples}. Each check returns the first flaw, and passes on the exceptions of the strategy. */
public final class StrategyChecks {

    /** Time that the scheduler allows for this number of comparisons. */
    private static final Duration BUDGET = Duration.ofSeconds(2);

    private static final int BUDGETED = 100_000;

    /** The best round counts: a pause of the machine, or code that Java has not compiled yet, is no fault of the strategy. */
    private static final int ROUNDS = 2;

    private StrategyChecks() {}

    /** All checks, with a single instance. */
    public static Optional<Flaw> all(SchedulingStrategy strategy) {
        return name(strategy)
                .or(() -> repeatable(strategy, strategy, "the second order"))
                .or(() -> consistent(strategy))
                .or(() -> ranksAgree(strategy))
                .or(() -> fast(strategy));
    }

    /** Services must be able to name it. */
    public static Optional<Flaw> name(SchedulingStrategy strategy) {
        String name = strategy.name();
        if (name == null || !name.matches("[a-z0-9-]{1,63}")) {
            return flaw("its name '" + name + "' must be 1 to 63 lower-case letters, digits and dashes");
        }
        return name.equals(strategy.name()) ? Optional.empty() : flaw("its name changes");
    }

    /**
     * A new leader has to decide as the former one, and earlier calls must not matter.
     *
     * @param other is asked after the strategy; may be the same instance
     * @param what names the order of the other one in the result
     */
    public static Optional<Flaw> repeatable(SchedulingStrategy strategy, SchedulingStrategy other, String what) {
        return find(what + " for the same input differs from the first",
                group -> new Comparisons(strategy.order(group)).difference(new Comparisons(other.order(group))));
    }

    /** Otherwise the result of sorting depends on chance, or sorting fails. */
    public static Optional<Flaw> consistent(SchedulingStrategy strategy) {
        return find("the order contradicts itself", group -> new Comparisons(strategy.order(group)).contradiction());
    }

    /** The scheduler finds nodes by their ranks and then compares them, so both have to prefer the same ones. */
    public static Optional<Flaw> ranksAgree(SchedulingStrategy strategy) {
        if (!(strategy instanceof RankingStrategy ranking)) {
            return Optional.empty();
        }
        return find("the order differs from the ranks",
                group -> new Comparisons(strategy.order(group)).difference(new Comparisons(byRanks(ranking, group))));
    }

    private static Comparator<Candidate> byRanks(RankingStrategy strategy, TaskGroup group) {
        Comparator<Candidate> ranks = Comparator.comparingLong(strategy::rank);
        return strategy instanceof PackingStrategy packing
                ? ranks.thenComparing(PackingStrategy.Room::of, packing.fit(group))
                : ranks;
    }

    /** It has to sort a large cluster within the time that the scheduler allows. */
    public static Optional<Flaw> fast(SchedulingStrategy strategy) {
        List<Candidate> candidates = Samples.manyCandidates();
        for (TaskGroup group : Samples.groups()) {
            if (IntStream.range(0, ROUNDS).noneMatch(round -> sortsInTime(strategy, group, candidates))) {
                return flaw("it needs more than " + BUDGET.toSeconds() + " s for 100,000 comparisons");
            }
        }
        return Optional.empty();
    }

    private static boolean sortsInTime(SchedulingStrategy strategy, TaskGroup group, List<Candidate> candidates) {
        AtomicInteger comparisons = new AtomicInteger();
        long began = System.nanoTime();
        Comparator<Candidate> order = strategy.order(group);
        new ArrayList<>(candidates).sort((one, other) -> {
            comparisons.incrementAndGet();
            return order.compare(one, other);
        });
        return System.nanoTime() - began < BUDGET.toNanos() * (1 + comparisons.get() / BUDGETED);
    }

    private static Optional<Flaw> find(String summary, Function<TaskGroup, Optional<List<Candidate>>> search) {
        for (TaskGroup group : Samples.groups()) {
            Optional<List<Candidate>> found = search.apply(group);
            if (found.isPresent()) {
                StringBuilder example = new StringBuilder("for ").append(group).append(" about");
                found.get().forEach(candidate -> example.append("\n  ").append(candidate));
                return Optional.of(new Flaw(summary, example.toString()));
            }
        }
        return Optional.empty();
    }

    private static Optional<Flaw> flaw(String summary) {
        return Optional.of(new Flaw(summary, ""));
    }
}
